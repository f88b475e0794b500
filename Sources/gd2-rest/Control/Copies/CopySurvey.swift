import Feature
import GD2Error
import GlusterModel
import VolumeData

/// Collects the reports of all bricks in some sets. Nodes read their disks at slightly different
/// times, so a survey repeats until it gets the expected result or times out.
struct CopySurvey {
    private struct Pair: Hashable { var one: Int, other: Int }

    private let volume: Volume
    private let sets: [[Brick]]
    /// The reports from the latest round, by brick index.
    private(set) var reports: [Int: CopyReport] = [:]
    private var comparisons: [Pair: VersionComparison] = [:]
    /// The bricks whose disks show an old image, so that their reports cannot be trusted.
    var reverted: Set<Int> = []
    /// The new bricks whose heal seems to have finished, before their names are considered.
    private(set) var seeminglyFilled: Set<Int> = []
    /// The progress for each new dispersed brick, which a later survey can continue.
    private(set) var nameChecks: [Int: NameCheck] = [:]
    /// The bricks whose check this survey has advanced. Other results may be outdated.
    private var checked: Set<Int> = []
    private var isWatched = false

    init(of sets: [[Brick]], in volume: Volume) {
        self.volume = volume
        self.sets = sets
    }

    /// The bricks whose fill mark is outdated.
    var newlyFilled: Set<Int> {
        guard isDispersed else { return seeminglyFilled }
        return seeminglyFilled.intersection(checked).filter { nameChecks[$0]?.state == .complete }
    }

    /// Limits the comparison of names to these bricks, and gives it more time.
    mutating func resume(_ checks: [Int: NameCheck]) { (nameChecks, isWatched) = (checks, true) }

    mutating func run(_ core: any VolumeCore, until isDone: (CopySurvey) -> Bool) async {
        var deadline = ContinuousClock.now + SurveyLimits.surveyRetryTime
        var bricks = Array(sets.joined())
        for round in 1...SurveyLimits.surveyRounds {
            var answers = await ask(core, about: bricks)
            // Versions are read after the names, because a heal creates a name before its data.
            if round == 1, await checkNames(answers, core) {
                deadline = ContinuousClock.now + SurveyLimits.surveyRetryTime
                let readable = bricks.filter { answers[$0.index]?.failure == nil }
                answers.merge(await ask(core, about: readable)) { $1 }
            }
            add(reports.merging(answers) { $1 })
            // Only a dispersed set reports writes in progress.
            if isDone(self) || round == 2 && comparisons.isEmpty { return }
            guard ContinuousClock.now > deadline else { continue }
            // A comparison takes two rounds. The second one skips the bricks that timed out.
            guard round == 1, !comparisons.isEmpty else { return }
            bricks.removeAll { reports[$0.index]?.failure != nil }
        }
    }

    mutating func add(_ round: [Int: CopyReport]) {
        // The other bricks accuse a new one only after its announcement, so that must come first.
        let announced = Set(
            reports.filter { $0.value.failure == nil && $0.value.fill == .healing }.keys)
        reports = round
        for index in reverted {
            reports[index] = CopyReport(failure: "it was reverted to an old image")
        }
        for set in sets {
            for one in set {
                for other in set where one != other { compare(one.index, other.index) }
            }
            seeminglyFilled.formUnion(announced.intersection(copies(of: set).newlyFilled))
        }
    }

    private var isDispersed: Bool {
        if case .disperse = volume.topology.layout { true } else { false }
    }

    /// Returns false if there was nothing to check.
    private mutating func checkNames(_ reports: [Int: CopyReport], _ core: any VolumeCore) async
        -> Bool
    {
        guard isDispersed else { return false }
        let time = isWatched ? SurveyLimits.watchedNameTime : SurveyLimits.nameTime
        let deadline = ContinuousClock.now + time
        for set in sets {
            let readable = set.filter { reports[$0.index]?.failure == nil }
            let filled = readable.filter { reports[$0.index]?.fill == .filled }
            let new = readable.filter { reports[$0.index]?.fill == .healing }
            let isOnline = { (brick: Brick) in reports[brick.index]?.isOnline == true }
            for brick in new {
                // After quick replacements, every brick of the set may still have its fill mark.
                let sources = (filled.filter(isOnline) + filled.filter { !isOnline($0) } + new)
                    .filter { $0 != brick && !reverted.contains($0.index) }
                guard var check = nameChecks[brick.index] ?? (isWatched ? nil : NameCheck()) else {
                    continue
                }
                await check.advance(brick, from: sources, in: volume, until: deadline, core)
                nameChecks[brick.index] = check
                checked.insert(brick.index)
            }
        }
        return !checked.isEmpty
    }

    /// `outdated` bricks are known to have no changes of their own, even if unreadable.
    func copies(of set: [Brick], outdated: Set<Int> = []) -> CopySet {
        let copies = set.map { brick in
            Copy(
                brick: brick.index, isArbiter: brick.isArbiter,
                condition: condition(of: brick, in: set)
                    ?? (outdated.contains(brick.index) ? Copy.Condition(isOnline: false) : nil))
        }
        return CopySet(
            layout: volume.topology.layout, writeQuorum: WriteQuorum(of: volume)?.bricks ?? 1,
            copies: copies)
    }

    /// The readable bricks that have not finished their first heal.
    var unfilled: [Brick] {
        sets.flatMap { set in set.filter { condition(of: $0, in: set)?.isFilled == false } }
    }

    private func condition(of brick: Brick, in set: [Brick]) -> Copy.Condition? {
        guard let report = reports[brick.index], report.failure == nil else { return nil }
        let differing = set.map(\.index).filter {
            comparisons[Pair(one: brick.index, other: $0)]?.isEqual == false
        }
        return Copy.Condition(
            // The bricks of a volume that is not started miss no writes.
            isOnline: report.isOnline || volume.head.state != .started,
            isFilled: report.fill == .filled
                || report.fill == .healing && newlyFilled.contains(brick.index),
            accused: Set(report.accused.keys).union(differing),
            hasCorruptedFiles: report.corruptedFiles > 0)
    }

    private mutating func compare(_ one: Int, _ other: Int) {
        guard let first = reports[one]?.versions, let second = reports[other]?.versions else {
            return
        }
        comparisons[Pair(one: one, other: other), default: VersionComparison()].add(first, second)
    }

    private func ask(_ core: any VolumeCore, about bricks: [Brick]) async -> [Int: CopyReport] {
        let wanted = CopyCalls.Bricks(
            volume: volume.id, indices: Set(bricks.map(\.index)),
            generation: volume.head.generation)
        var answers = await core.query(CopyCalls.reports, wanted, on: Set(bricks.map(\.peer)))
        let older = answers.filter {
            if case .failure(let error) = $1 { error.code == .conflict } else { false }
        }
        if !older.isEmpty {
            let counts = await core.query(HealCalls.pending, volume.id, on: Set(older.keys))
            answers.merge(counts.mapValues { $0.map(estimate) }) { $1 }
        }
        return bricks.reduce(into: [:]) { all, brick in
            switch answers[brick.peer] {
            case .success(let reports):
                all[brick.index] =
                    reports[brick.index] ?? CopyReport(failure: "its disk is unreadable")
            case .failure(let error): all[brick.index] = CopyReport(failure: error.message)
            case nil: all[brick.index] = CopyReport(failure: "its node is unreachable")
            }
        }
    }

    /// An older node only counts the entries in an index, so they count against the whole set.
    private func estimate(_ counts: [Int: HealCount]) -> [Int: CopyReport] {
        counts.reduce(into: [:]) { reports, count in
            var report = CopyReport(isOnline: count.value.isOnline)
            let set = sets.first { $0.contains { $0.index == count.key } } ?? []
            for brick in set where count.value.entries > 0 && brick.index != count.key {
                report.accused[brick.index] = count.value.entries
            }
            reports[count.key] = report
        }
    }
}

import Feature
import FeatureModel
import GD2Error
import GlusterModel
import VolumeData

/// Collects ``BackupEvidence`` from the nodes of the volume or snapshot that a backup reads.
struct BackupInspection: Sendable {
    private let volume: Volume
    private(set) var evidence = BackupEvidence()
    /// When the final evidence was sent. The worker's next pass starts later.
    var deliveredSeconds: Int64?
    /// The counts of the online bricks, and their consecutive failed calls, by brick index.
    private var counts: [Int: BrickTally] = [:]
    private var failures: [Int: Int] = [:]
    /// How many bricks of a set can be missing, so that one of the rest still has every write.
    private let spare: Int

    /// Examines the state of the bricks, heals and migrations.
    init(_ volume: Volume, _ core: any VolumeCore) async {
        let size = volume.topology.layout.bricksCount
        let quorum = WriteQuorum(of: volume)?.bricks ?? 1
        self.volume = volume
        spare = min(quorum - 1, size - quorum)
        await checkMigration(core)
        var online = Set(volume.topology.bricks.map(\.index))
        // The worker's mount notices an offline brick that has no replicas.
        if size > 1 { online = await checkHeals(core) }
        for set in volume.topology.subvolumes {
            let isExposed = set.count(where: { !online.contains($0.index) }) > spare
            for brick in set {
                let doubt =
                    "brick \(core.name(of: brick)) was offline or unreachable, and may have "
                    + "changes that its replicas do not have"
                // With a majority quorum, losing too many bricks makes the backup fail.
                if 2 * quorum <= size { evidence.ifOffline["\(brick.index)"] = doubt }
                if isExposed, !online.contains(brick.index) { evidence.doubts.append(doubt) }
            }
        }
        for index in online {
            counts[index] = BrickTally(volume: volume.id, brick: index, ageSeconds: 0)
        }
    }

    /// Adds ``BackupEvidence/names``. Call this before the first `advance`.
    mutating func countNames(before seconds: Int64, passDelaySeconds: Int64) {
        var names = NameCounts(beforeSeconds: seconds)
        names.passDelaySeconds = passDelaySeconds
        evidence.names = names
        for index in Array(counts.keys) { counts[index]?.names = names }
    }

    /// Counts files on the bricks for a few seconds. Returns the final evidence, or nil to
    /// continue.
    mutating func advance(
        ageSeconds: @escaping @Sendable () -> Int64, _ core: any VolumeCore
    ) async -> BackupEvidence? {
        let known = counts
        // One brick of each node at a time, because a count occupies one of its threads.
        let next = Dictionary(unfinished.map { ($0.peer, $0) }) { first, _ in first }
        let batch = Array(next.values.prefix(BackupLimits.talliesAtOnce))
        let results = await batch.gather { brick -> [(Int, BrickTally?)] in
            guard var tally = known[brick.index] else { return [] }
            tally.ageSeconds = ageSeconds()
            let answers = await core.query(BackupCalls.tally, tally, on: [brick.peer])
            return [(brick.index, try? answers[brick.peer]?.get())]
        }
        for (index, tally) in results {
            failures[index] = tally == nil ? (failures[index] ?? 0) + 1 : 0
            if let tally { counts[index] = tally }
        }
        return unfinished.isEmpty ? conclusion(core) : nil
    }

    /// True if the last call for a brick failed, and will be repeated.
    var isRetrying: Bool { unfinished.contains { (failures[$0.index] ?? 0) > 0 } }

    private var unfinished: [Brick] {
        volume.topology.bricks.filter { brick in
            counts[brick.index]?.cursor.isEmpty == false
                && (failures[brick.index] ?? 0) < BackupLimits.tallyTries
        }
    }

    private func conclusion(_ core: any VolumeCore) -> BackupEvidence {
        var result = evidence
        var total: Int64 = 0
        for set in volume.topology.subvolumes {
            let done = set.compactMap { counts[$0.index] }.filter { $0.cursor.isEmpty }
            for brick in set {
                guard let tally = counts[brick.index] else { continue }
                let name = core.name(of: brick)
                if let problem = tally.problem {
                    result.doubts.append("brick \(name) is partly unreadable (\(problem))")
                } else if !tally.cursor.isEmpty, set.count - done.count > spare {
                    result.doubts.append("the files on brick \(name) could not be counted")
                }
            }
            let files: [Int64] = done.map { max(0, $0.files) }
            let slack: Int64 = done.contains(where: \.isBusy) ? BackupLimits.changesInFlight : 0
            let (least, most) = (files.min() ?? 0, files.max() ?? 0)
            total &+= max(least, most - slack)
            result.names?.add(replicas: done.compactMap(\.names))
        }
        result.files = total
        result.isBusy = counts.values.contains(where: \.isBusy)
        result.rawLink = counts.values.compactMap(\.rawLink).min()
        return result
    }

    /// A listing misses a file that moves to a brick which it has already read.
    private mutating func checkMigration(_ core: any VolumeCore) async {
        guard let task = volume.head.tasks?[MigrationCalls.task] else { return }
        evidence.migration = task.id
        guard !task.isStopped, !core.hasFinished(task) else { return }
        let answers = await core.query(
            MigrationCalls.isRunning, volume.id, on: task.peers(of: volume.topology))
        let states: [Bool?] = answers.values.map { try? $0.get() }
        let command = task.leaving == nil ? "rebalance" : "remove-brick"
        if states.contains(true) {
            evidence.doubts.append("a \(command) was moving files between bricks")
        } else if states.contains(where: { $0 == nil }) {
            evidence.doubts.append("a node did not report whether its \(command) has finished")
        }
    }

    /// Returns the online bricks. Heal counts include writes in flight, so only a replica that is
    /// blamed for missing directory entries is a reason for doubt.
    private mutating func checkHeals(_ core: any VolumeCore) async -> Set<Int> {
        let bricks = volume.topology.bricks
        let states = await Self.collect(HealCalls.pending, volume.id, from: bricks, core)
        let online = Set(states.filter { $0.value.isOnline }.keys)
        var stale = Set(states.filter { $0.value.isUnfilled == true }.keys)
        if case .replicate = volume.topology.layout {
            let pending = bricks.filter { (states[$0.index]?.entries ?? 0) > 0 }
            let listing = HealListing(volume: volume.id, after: "", includesRecent: false)
            let notes = await Self.collect(HealCalls.notes, listing, from: pending, core)
            for brick in pending where notes[brick.index] == nil {
                evidence.doubts.append(
                    "the pending heals of brick \(core.name(of: brick)) could not be read")
            }
            for (index, heals) in notes {
                for file in heals.files {
                    // A truncated list may omit the directories.
                    for (kind, accused) in file.accused where kind == .names || heals.isPart {
                        stale.formUnion(accused.subtracting([index]))
                    }
                }
            }
        }
        for brick in bricks where stale.contains(brick.index) && online.contains(brick.index) {
            evidence.doubts.append("brick \(core.name(of: brick)) had not finished healing")
        }
        return online
    }

    /// Returns the responses by brick index. A node omits a busy brick, so it is queried again.
    private static func collect<Argument, Value: Codable & Sendable>(
        _ query: NodeQuery<Argument, [Int: Value]>, _ argument: Argument, from bricks: [Brick],
        _ core: any VolumeCore
    ) async -> [Int: Value] {
        var found: [Int: Value] = [:]
        var left = bricks
        for _ in 0..<BackupLimits.tallyTries where !left.isEmpty {
            let answers = await core.query(query, argument, on: Set(left.map(\.peer)))
                .compactMapValues { try? $0.get() }
            for values in answers.values { found.merge(values) { $1 } }
            left.removeAll { found[$0.index] != nil || answers[$0.peer] == nil }
        }
        return found
    }
}

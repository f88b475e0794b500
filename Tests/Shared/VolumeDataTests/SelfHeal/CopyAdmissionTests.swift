import Feature
import GD2Error
import GlusterModel
import Synchronization
import Testing

@testable import BrickService
@testable import RESTControl
@testable import VolumeData

@Suite struct CopyAdmissionTests {
    private static let sound = CopyReport(isOnline: true)
    private static let new = CopyReport(isOnline: true, fill: .healing)
    private static let dispersed = SubvolumeLayout.disperse(bricks: 3, redundancy: 1)

    private static func accusing(_ bricks: Int...) -> CopyReport {
        CopyReport(isOnline: true, accused: bricks.reduce(into: [:]) { $0[$1] = 20 })
    }

    private static func fragments(_ versions: UInt32...) -> CopyReport {
        CopyReport(isOnline: true, versions: versions)
    }

    /// Reviews the removal of the last brick. Returns the refusal, or else the losses.
    private func review(
        _ kind: BrickRemoval.Kind = .replacement, _ rounds: [Int: CopyReport]...,
        layout: SubvolumeLayout = .replicate(copies: 3, arbiter: false), counts: [Int: Int] = [:],
        accepting loss: BrickRemoval.AcceptedLoss = .nothing, isStopped: Bool = false
    ) async throws -> String {
        let core = try HealVolumes(layout, bricks: layout.bricksCount, counts: counts)
        core.rounds.withLock { $0 = rounds }
        var volume = core.volume
        let last = try #require(volume.topology.bricks.last)
        if isStopped { volume.head.resetting = [last.index] }
        let removal = BrickRemoval(kind, of: [last], from: volume, accepting: loss)
        do { return try await CopyAdmission().review(.brickRemoval(removal), core).joined() } catch
        {
            return error.message
        }
    }

    @Test(arguments: [BrickRemoval.Kind.replacement, .fewerCopies, .resetStart])
    func theOnlyCurrentCopyStays(kind: BrickRemoval.Kind) async throws {
        let reports = [0: Self.sound, 1: Self.sound, 2: Self.accusing(0, 1)]
        for loss in [BrickRemoval.AcceptedLoss.nothing, .unexamined] {
            let refusal = try await review(kind, reports, accepting: loss)
            #expect(refusal.hasPrefix("cannot ") && refusal.contains("--discard-data"))
            #expect(refusal.contains("h1:/b0 has missed changes to 20 entries"))
        }
        let loss = try await review(kind, reports, accepting: .anything)
        #expect(loss.hasPrefix("files on h3:/b2 may be lost"))
    }

    @Test(arguments: [BrickRemoval.Kind.replacement, .fewerCopies, .resetStart])
    func anOutdatedReplicaHealsFirstIfItCan(kind: BrickRemoval.Kind) async throws {
        let source = Self.accusing(0)
        let refusal = try await review(kind, [0: Self.sound, 1: source, 2: source])
        #expect(refusal.contains("h1:/b0 has missed changes"))
        let stopped = CopyReport(accused: source.accused)
        #expect(try await review(kind, [0: Self.sound, 1: source, 2: stopped]) == "")
    }

    @Test(arguments: [(true, 1, [1, 2]), (true, 2, []), (false, 1, [])])
    func aNewAndAnOutdatedReplicaDoNotFormAQuorum(isOnline: Bool, accused: Int, unhealed: [Int])
        async throws
    {
        let core = try HealVolumes(.replicate(copies: 3, arbiter: false), bricks: 3, counts: [:])
        core.rounds.withLock {
            $0 = [[0: Self.accusing(accused), 1: CopyReport(isOnline: isOnline)]]
        }
        let changed = await OutdatedReplicas.raisingQuorum(
            of: core.volume, new: [2], from: core.volume, core)
        #expect(changed.head.unhealed ?? [] == unhealed)
    }

    @Test(arguments: [(false, [1, 2]), (true, [])])
    func aFillMarkRaisesTheQuorumOnlyDuringTheHeal(isHealed: Bool, unhealed: [Int]) async throws {
        let core = try HealVolumes(.replicate(copies: 3, arbiter: false), bricks: 3, counts: [:])
        let source = isHealed ? Self.sound : Self.accusing(1)
        core.rounds.withLock { $0 = [[0: source, 1: Self.new]] }
        let changed = await OutdatedReplicas.raisingQuorum(
            of: core.volume, new: [2], from: core.volume, core)
        #expect(changed.head.unhealed ?? [] == unhealed)
    }

    @Test(arguments: [(true, "wait for the heal"), (false, "cannot heal with 2 of 3 bricks")])
    func aRefusalSuggestsWaitingOnlyIfTheSetCanHeal(isOnline: Bool, remedy: String) async throws {
        let leaving = CopyReport(isOnline: isOnline, versions: [1, 1])
        let reports = [0: Self.fragments(1, 1), 1: Self.fragments(2, 1), 2: leaving]
        #expect(try await review(.replacement, reports, layout: Self.dispersed).contains(remedy))
    }

    @Test func aNewBrickHealsBeforeAMigration() async throws {
        let core = try HealVolumes(.replicate(copies: 2, arbiter: false), bricks: 2, counts: [:])
        core.rounds.withLock { $0 = [[0: Self.accusing(1), 1: Self.new]] }
        let error = await #expect(throws: GD2Error.self) {
            try await NewBrickAdmission.requireNoNewBrick(in: core.volume, core)
        }
        #expect(error?.message.contains("new brick h2:/b1 is still healing") == true)
        core.rounds.withLock { $0 = [[0: Self.sound, 1: Self.new]] }
        try await NewBrickAdmission.requireNoNewBrick(in: core.volume, core)
    }

    @Test func aSetHealsBeforeItGetsMoreReplicas() async throws {
        let core = try HealVolumes(.replicate(copies: 2, arbiter: false), bricks: 2, counts: [:])
        for second in [Self.sound, Self.new] {
            core.rounds.withLock { $0 = [[0: Self.accusing(1), 1: second]] }
            let error = await #expect(throws: GD2Error.self) {
                try await CopyAdmission().review(.moreCopies(core.volume), core)
            }
            #expect(error?.message.hasPrefix("cannot add replicas") == true)
            #expect(error?.fields["waiting-for"] == "heal")
        }
        core.rounds.withLock { $0 = [[0: Self.sound, 1: Self.sound]] }
        #expect(try await CopyAdmission().review(.moreCopies(core.volume), core).isEmpty)
    }

    @Test(arguments: [
        ([1, 0, 0], [0, 0, 0], true), ([1, 1, 0], [0, 0, 0], true), ([0, 1, 0], [0, 0, 0], false),
        ([1, 1, 1], [0, 0, 0], false), ([1, 0, 0], [0, 0, 1], false),
    ])
    func aSkippedDirectoryHasOnlyItsRequestForAFullHeal(
        first: [UInt8], second: [UInt8], isSkipped: Bool
    ) {
        let counters = ["v-client-1": first, "v-client-2": second]
            .mapValues { counts in counts.flatMap { count -> [UInt8] in [0, 0, 0, count] } }
        #expect(SkippedDirectories.isSkipped(counters) == isSkipped)
    }

    @Test(arguments: [BrickRemoval.Kind.replacement, .fewerCopies, .resetStart])
    func onlyOneReplicaIsNewAtATime(kind: BrickRemoval.Kind) async throws {
        let source = Self.accusing(0)
        #expect(try await review(kind, [0: Self.new, 1: source, 2: source]).contains("b0 is new"))
        #expect(try await review(kind, [1: source, 2: source]).contains("b0 cannot be examined"))
        #expect(try await review(kind, [0: Self.new, 1: Self.accusing(0, 2), 2: Self.new]) == "")
    }

    @Test(arguments: [BrickRemoval.Kind.replacement, .fewerCopies, .resetStart])
    func aBrickWithFilesStaysDuringAFullHeal(kind: BrickRemoval.Kind) async throws {
        var crawled = Self.sound
        crawled.hasFullHeal = true
        let reports = [0: crawled, 1: Self.sound, 2: Self.sound]
        let refusal = try await review(kind, reports, accepting: .unexamined)
        #expect(refusal.hasPrefix("cannot ") && refusal.contains("a full heal has not finished"))
        #expect(try await review(kind, reports, accepting: .anything).hasPrefix("files on h3:/b2"))
        let crashed = try await review(kind, [0: crawled, 1: Self.sound, 2: CopyReport()])
        #expect(crashed.contains("bring h3:/b2 back online and wait"))
        #expect(try await review(kind, [0: crawled, 1: Self.sound]) == "")
        #expect(try await review(kind, [0: crawled, 1: Self.accusing(2), 2: Self.new]) == "")
        #expect(try await review(.stop, reports, counts: [0: 0, 1: 0, 2: 0]) == "")
    }

    @Test func aDeadBrickOfTwoNeedsAFlag() async throws {
        let two = SubvolumeLayout.replicate(copies: 2, arbiter: false)
        let reports = [0: Self.accusing(1)]
        #expect(try await review(.replacement, reports, layout: two).contains("cannot replace"))
        #expect(try await review(.resetCommit, reports, layout: two).contains("cannot reset"))
        #expect(try await review(.resetCommit, reports, layout: two, isStopped: true) == "")
        let loss = try await review(.replacement, reports, layout: two, accepting: .unexamined)
        #expect(loss.hasPrefix("files on ") && loss.contains(" may be lost: "))
        #expect(try await review(.replacement, [0: Self.accusing(2), 1: Self.accusing(2)]) == "")
    }

    @Test func aBrickWithoutCopiesIsResetOnlyWithItsFiles() async throws {
        #expect(try await review(.resetCommit, [0: CopyReport()], layout: .distribute) == "")
        let wiped = [0: CopyReport(failure: "no ID")]
        let refusal = try await review(.resetCommit, wiped, layout: .distribute, isStopped: true)
        #expect(
            refusal.hasPrefix(
                "cannot reset brick h1:/b0 of volume gv0: no other brick has a copy"))
    }

    @Test func aCorruptedCopyDoesNotCount() async throws {
        let bad = CopyReport(isOnline: true, corruptedFiles: 1)
        let refusal = try await review(.fewerCopies, [0: bad, 1: bad, 2: Self.sound])
        #expect(refusal.contains("h1:/b0 has 1 corrupted file"))
    }

    @Test func anEmptyFragmentDoesNotCountBeforeTheFirstCrawl() async throws {
        var empty = Self.fragments(0, 0)
        empty.fill = .healing
        let reports = [0: empty, 1: Self.fragments(7, 0), 2: Self.fragments(7, 0)]
        let refusal = try await review(.resetStart, reports, layout: Self.dispersed)
        #expect(refusal.contains("h1:/b0 is new and has not finished healing"))
    }

    @Test func onlyPersistentFragmentDifferencesCount() async throws {
        let base = Self.fragments(1, 1, 1)
        let (first, second) = (
            [0: base, 1: Self.fragments(1, 2, 1)], [0: base, 1: Self.fragments(1, 1, 2)]
        )
        #expect(try await review(.replacement, first, first, second, layout: Self.dispersed) == "")
        let refusal = try await review(.replacement, first, layout: Self.dispersed)
        #expect(refusal.contains("h1:/b0 differs from h2:/b1"))
    }

    /// In the first round, either a directory is healing or the root has just been healed.
    @Test(arguments: [fragments(2, 0), fragments(1, 0)], [CopyReport.Fill.healing, .filled])
    func aHealThatMovesOnToChildrenIsNotFinished(source: CopyReport, fill: CopyReport.Fill)
        async throws
    {
        var sink = Self.fragments(1, 0)
        sink.fill = fill
        let rounds = [source, Self.fragments(1, 5)].map { [0: sink, 1: $0, 2: $0] }
        let refusal = try await review(.replacement, rounds[0], rounds[1], layout: Self.dispersed)
        #expect(refusal.hasPrefix("cannot replace brick h3:/b2"))
        let core = try HealVolumes(Self.dispersed)
        core.rounds.withLock { $0 = rounds }
        try await FillWatcher().run(on: core.peer, core)
        #expect(core.filled.withLock { $0 } == [])
    }

    @Test(arguments: [(0, 2), (7, SurveyLimits.fillIdleRuns + 1)])
    func aDispersedBrickThatStaysEmptyGetsAFullHeal(entries: Int, runs: Int) async throws {
        let core = try HealVolumes(Self.dispersed, counts: [0: 0, 1: entries, 2: entries])
        let empty = CopyReport(isOnline: true, fill: .healing, versions: [0, 0])
        core.rounds.withLock {
            $0 = [[0: empty, 1: Self.fragments(1, 0), 2: Self.fragments(1, 0)]]
        }
        let watcher = FillWatcher()
        for _ in 0..<runs {
            #expect(core.fullHeals.withLock { $0 } == [])
            try await watcher.run(on: core.peer, core)
        }
        #expect(core.fullHeals.withLock { $0 } == [core.volume.topology.bricks[1].peer])
    }

    @Test func aStopWaitsForEveryHealInTheSet() async throws {
        let reports = [0: Self.accusing(2), 1: Self.sound, 2: Self.sound]
        #expect(
            try await review(.stop, reports, counts: [0: 4, 1: 0, 2: 0]).contains(
                "has 4 entries waiting"))
        #expect(try await review(.stop, reports, counts: [0: 0, 1: 0]).contains("cannot examine"))
    }

    @Test func olderNodesAreJudgedByTheirCounts() async throws {
        #expect(try await review(counts: [0: 0, 1: 0, 2: 0]) == "")
        #expect(
            try await review(counts: [0: 4, 1: 0, 2: 0]).contains("b1 has missed changes to 4"))
        #expect(try await review(counts: [0: 0, 1: 0, 2: 1]).contains("missed changes to 1 entry"))
    }

    @Test(arguments: [
        ([[0: new, 1: sound, 2: sound]], true),
        ([[0: new, 1: accusing(0), 2: sound]], false),
        // The other bricks were read just before the announcement, and this one just after it.
        ([[0: new, 1: sound, 2: sound], [0: new, 1: accusing(0), 2: accusing(0)]], false),
        ([[0: CopyReport(isOnline: true, fill: .unannounced), 1: sound, 2: sound]], false),
    ])
    func theMarkIsClearedAfterTheHeal(rounds: [[Int: CopyReport]], isCleared: Bool) async throws {
        let core = try HealVolumes()
        core.rounds.withLock { $0 = rounds }
        try await FillWatcher().run(on: core.peer, core)
        #expect(core.filled.withLock { $0 } == (isCleared ? [0] : []))
    }
}

import Feature
import FeatureAPI
import GD2Error
import GlusterModel
import Synchronization
import Testing

@testable import FeatureControl
@testable import FeatureModel
@testable import FeatureNode

@Suite struct SessionSafetyTests {
    private static let reset = "geo-replication.reset-sync-time"

    private func create(_ core: GeoVolumes, force: Bool? = nil) async throws {
        var request = GeorepCreateReq(
            volume: "gv0", remoteHosts: [GeorepHost("far1")], remoteVolume: "copy")
        request.force = force
        _ = try await SessionCreation(request, remoteID: nil, core)
            .execute(for: RouteCall(caller: "test", parameters: [:]))
    }

    @Test func aVolumeWithFilesNeedsForce() async throws {
        let core = try GeoVolumes()
        core.state.withLock { $0.remoteFiles = ["report"] }
        let error = await #expect(throws: GD2Error.self) { try await create(core) }
        #expect(error?.message.contains(#"contains files ("report")"#) == true)
        #expect(core.current.options.isEmpty)
        try await create(core, force: true)
        #expect(!core.current.queries.contains(Self.reset))
    }

    @Test func aSessionToAnEmptyVolumeStartsFromTheBeginning() async throws {
        let core = try GeoVolumes()
        try await create(core)
        #expect(core.current.queries.contains(Self.reset))
    }

    @Test func forceRefreshesASessionWithoutResettingIt() async throws {
        var session = GeoVolumes.session()
        (session.hosts, session.options) = (["far1"], ["sync-jobs": "2"])
        let core = try GeoVolumes([session])
        await #expect(throws: GD2Error.self) { try await create(core) }
        try await create(core, force: true)
        let all = GeoSessions(of: core.current.volume).all
        #expect(all.map(\.hosts) == [["far1", "far2"]])
        #expect(all.first?.state == .started && all.first?.options == session.options)
        #expect(!core.current.queries.contains(Self.reset))
    }

    @Test(arguments: [(GeorepSession.State.started, "far2"), (.paused, "far2"), (.stopped, "far1")])
    func forceChangesTheHostOnlyOfAStoppedSession(state: GeorepSession.State, host: String)
        async throws
    {
        var session = GeoVolumes.session(state)
        session.hosts = ["far2"]
        let core = try GeoVolumes([session])
        try? await create(core, force: true)
        #expect(GeoSessions(of: core.current.volume).all.map(\.remote) == ["\(host)::copy"])
    }

    @Test func aRejectedLoginHasAReason() async throws {
        let core = try GeoVolumes()
        core.state.withLock { $0.refusal = "root@far1: Permission denied (publickey)" }
        let error = await #expect(throws: GD2Error.self) { try await create(core) }
        #expect(error?.fields["reason"] == GeorepCreateReq.missingKey)
    }

    @Test func changelogsAreRequiredWhileASessionExists() throws {
        #expect(GeoSessions.requiredOptions(try GeoVolumes.volume()).isEmpty)
        let required = GeoSessions.requiredOptions(try GeoVolumes.volume([GeoVolumes.session()]))
        #expect(required["changelog.changelog"]?.contains("far1::copy") == true)
        #expect(required["geo-replication.indexing"]?.contains("far1::copy") == true)
    }

    /// The two nodes finished migrating files at 100 and 110. The first node has the active worker.
    @Test(arguments: [
        (GeorepSession.State.started, 111, true), (.stopped, 111, true), (.started, 105, false),
        (.paused, 90, false), (.created, 0, true),
    ])
    func aSetStaysUntilItsChangesAreCopied(
        state: GeorepSession.State, copiedUntil: Int, isAllowed: Bool
    ) async throws {
        let core = try GeoVolumes([GeoVolumes.session(state)])
        let worker = GeorepWorker(host: "", peerID: "", brick: "", status: "Active")
        let lines = [(2, 100, copiedUntil), (3, 110, 0)].map { brick, emptied, copied in
            var line = GeoCalls.WorkerLine(
                remote: GeoVolumes.remoteID, brick: brick, worker: worker)
            (line.emptiedAt, line.copiedUntil) = (emptied, copied)
            return line
        }
        let volume = core.current.volume
        core.state.withLock { $0.workers = lines }
        var removal = BrickRemoval(
            .wholeSets, of: Array(volume.topology.bricks[2...]), from: volume)
        let losses = try? await SessionAdmission().review(.brickRemoval(removal), core)
        #expect(losses == (isAllowed ? [] : nil))
        removal.acceptedLoss = .anything
        #expect(
            try await SessionAdmission().review(.brickRemoval(removal), core).isEmpty == isAllowed)
    }

    @Test(
        arguments: [
            ("Active", 5, true), ("Active", 600, false), ("Active", nil, false),
            ("Passive", nil, true),
        ] as [(String, Int?, Bool)])
    func aBrickWithABacklogIsNotReplaced(status: String, lag: Int?, isAllowed: Bool) async throws {
        let core = try GeoVolumes([GeoVolumes.session()])
        var worker = GeorepWorker(host: "", peerID: "", brick: "", status: status)
        worker.lagSeconds = lag
        let line = GeoCalls.WorkerLine(remote: GeoVolumes.remoteID, brick: 0, worker: worker)
        core.state.withLock { $0.workers = [line] }
        let volume = core.current.volume
        let removal = BrickRemoval(.replacement, of: [volume.topology.bricks[0]], from: volume)
        let losses = try? await SessionAdmission().review(.brickRemoval(removal), core)
        #expect(losses == (isAllowed ? [] : nil))
    }

    @Test func aSecondaryThatIsTooSmallNeedsForce() async throws {
        let core = try GeoVolumes()
        core.state.withLock { $0.freeBytes = 1 << 29 }
        let error = await #expect(throws: GD2Error.self) { try await create(core) }
        #expect(
            error?.message.contains("1024 MiB of data, but the secondary has only 512 MiB free")
                == true)
        #expect(core.current.options.isEmpty)
        try await create(core, force: true)
    }

    @Test func aStoppedSecondaryIsRejectedEvenWithForce() async throws {
        let core = try GeoVolumes()
        core.state.withLock { $0.isRemoteStarted = false }
        let error = await #expect(throws: GD2Error.self) { try await create(core, force: true) }
        #expect(error?.message.contains("volume copy on far1 is not started") == true)
    }

    @Test func aSecondaryThatCannotBeMountedNeedsForce() async throws {
        let core = try GeoVolumes()
        core.state.withLock { $0.mountError = "connection refused" }
        let error = await #expect(throws: GD2Error.self) { try await create(core) }
        #expect(error?.message.contains("cannot check that the secondary volume is empty") == true)
        try await create(core, force: true)
        #expect(!core.current.queries.contains(Self.reset))
    }

    @Test(arguments: [0, 65_536])
    func invalidSSHPortsAreRejected(port: Int) async throws {
        let request = GeorepCreateReq(
            volume: "gv0", remoteHosts: [GeorepHost("far1")], remoteVolume: "copy", sshPort: port)
        let error = await #expect(throws: GD2Error.self) {
            try await SessionCreation(request, remoteID: nil, GeoVolumes())
        }
        #expect(error?.message.contains("from 1 to 65535") == true)
    }

    @Test func internalDirectoriesDoNotCountAsUserFiles() {
        let own = [".trashcan", ".glusterfs-anonymous-inode-\(GeoVolumes.remoteID)"]
        #expect(SecondaryMount.userFiles(among: own + [".glusterfs-x"]) == [".glusterfs-x"])
    }

    @Test(arguments: [nil, "Faulty"], [0, 1])
    func anUnknownBacklogKeepsTheAssignedBrick(status: String?, assigned: Int) async throws {
        var session = GeoVolumes.session()
        session.active = [assigned, 2]
        let core = try GeoVolumes([session])
        if let status {
            let worker = GeorepWorker(host: "", peerID: "", brick: "", status: status)
            let line = GeoCalls.WorkerLine(remote: GeoVolumes.remoteID, brick: 0, worker: worker)
            core.state.withLock { $0.workers = [line] }
        }
        let volume = core.current.volume
        let removal = BrickRemoval(.replacement, of: [volume.topology.bricks[0]], from: volume)
        let losses = try? await SessionAdmission().review(.brickRemoval(removal), core)
        #expect(losses == (assigned == 0 ? nil : []))
    }

    @Test(arguments: [
        ([0, 1, 2, 3], [0, 1, 2, 3], [0, 3]), ([0, 1, 2, 3], [1, 2, 3], [1, 3]),
        ([0, 1, 2, 3], [], [0, 3]), ([0, 2, 3], [2, 3], [0, 3]),
    ])
    func anEmptiedBrickIsTheLastChoice(online: [Int], complete: [Int], active: [Int]) async throws {
        var session = GeoVolumes.session()
        session.active = [0, 3]
        let core = try GeoVolumes([session])
        core.state.withLock { $0.candidates = (Set(online), Set(complete)) }
        let volume = core.current.volume
        let next = try await ActiveWorkers.assigned(GeoSessions(of: volume), of: volume, core)
        #expect(next.all.map(\.active) == [active])
    }

    @Test func aWorkerIsPassiveOnlyIfItsSetIsAssignedElsewhere() throws {
        var session = GeoVolumes.session()
        session.active = [1]
        let volume = try GeoVolumes([session]).current.volume
        let passive = volume.topology.bricks.filter {
            WorkerReport.isPassive($0, in: session, of: volume)
        }
        #expect(passive.map(\.index) == [0])
    }

    @Test func unreadableSessionsAreNeitherIgnoredNorOverwritten() async throws {
        let core = try GeoVolumes()
        let task = VolumeTask(
            id: "1", command: "{", startedMs: 1, for: core.current.volume.topology)
        core.state.withLock { $0.volume.head.tasks = [GeoSessions.kind: task] }
        let volume = core.current.volume
        let removal = BrickRemoval(
            .wholeSets, of: Array(volume.topology.bricks[2...]), from: volume)
        await #expect(throws: GD2Error.self) {
            try await SessionAdmission().review(.brickRemoval(removal), core)
        }
        await #expect(throws: GD2Error.self) {
            _ = try await SessionDependents().of(volume, core)
        }
        await #expect(throws: GD2Error.self) { try await create(core) }
        #expect(core.current.queries.isEmpty)
        #expect(GeoSessions.requiredOptions(volume)["changelog.changelog"] != nil)
        #expect(try await SessionHealth.examine(core).map(\.code) == ["RECORD_UNREADABLE"])
        #expect(try await SessionHealth.examine(core).first?.gap != nil)
    }

    @Test(
        arguments: [
            (4, [2, 3], true), (4, [3], false), (3, [2, 3], true), (2, [2, 3], false),
            (nil, [0, 1, 2, 3], false),
        ] as [(Int?, [Int], Bool)])
    func onlyAnOriginalSetWithoutASyncTimeIsInTheFirstCrawl(
        _ firstIndexEnd: Int?, _ uncrawled: [Int], _ expected: Bool
    ) throws {
        var session = GeoVolumes.session()
        session.firstIndexEnd = firstIndexEnd
        let worker = GeorepWorker(host: "", peerID: "", brick: "", status: "Active")
        let lines = (0..<4).map { index in
            var line = GeoCalls.WorkerLine(remote: session.volumeID, brick: index, worker: worker)
            line.isUncrawled = uncrawled.contains(index)
            return line
        }
        #expect(session.isInFirstCrawl(of: try GeoVolumes.volume().topology, lines) == expected)
        let ofOneNode = lines.filter { $0.brick % 2 == 0 }
        #expect(session.isInFirstCrawl(of: try GeoVolumes.volume().topology, ofOneNode) == expected)
    }

    @Test(
        arguments: [(.started, nil, 4), (.paused, nil, 4), (.started, 2, 2), (.created, nil, nil)]
            as [(GeorepSession.State, Int?, Int?)])
    func aSessionFromAnOlderVersionCountsItsCurrentBricksAsOriginal(
        state: GeorepSession.State, stored: Int?, expected: Int?
    ) async throws {
        var session = GeoVolumes.session(state)
        session.firstIndexEnd = stored
        let core = try GeoVolumes([session])
        let volume = core.current.volume
        let next = try await ActiveWorkers.assigned(GeoSessions(of: volume), of: volume, core)
        #expect(next.all.map(\.firstIndexEnd) == [expected])
    }

    /// Bricks 2 and 3 have no sync time.
    private func lines(isFromOlderNode: Bool = false) -> [GeoCalls.WorkerLine] {
        (0..<4).map { index in
            var worker = GeorepWorker(host: "", peerID: "", brick: "", status: "Active")
            worker.lastSynced = index < 2 ? 100 : 0
            var line = GeoCalls.WorkerLine(
                remote: GeoVolumes.remoteID, brick: index, worker: worker)
            if !isFromOlderNode { line.isUncrawled = index >= 2 }
            return line
        }
    }

    @Test(arguments: [false, true])
    func anAddedSetCountsIfItLeavesOrTheSessionIsPaused(isFromOlderNode: Bool) throws {
        let (topology, lines) = (
            try GeoVolumes.volume().topology, lines(isFromOlderNode: isFromOlderNode)
        )
        var session = GeoVolumes.session()
        session.firstIndexEnd = 2
        #expect(!session.isInFirstCrawl(of: topology, lines, leaving: [0, 1]))
        #expect(session.isInFirstCrawl(of: topology, lines, leaving: [2, 3]))
        session.state = .paused
        #expect(session.isInFirstCrawl(of: topology, lines))
    }

    /// `answers` has the first bricks, of which `crawled` have a sync time.
    @Test(arguments: [
        (4, 4, 0, false), (3, 3, 0, false), (4, 2, 0, true), (2, 2, 0, true), (4, 4, 2, true),
    ])
    func aSecondSessionContinuesOnlyFromACompletePosition(
        answers: Int, crawled: Int, removed: Int, isReset: Bool
    ) async throws {
        let core = try GeoVolumes([GeoVolumes.session()])
        let call = RouteCall(caller: "test", parameters: ["volume": "gv0", "remote": "copy"])
        try await SessionChange(call, core).delete(for: call)
        var (volume, lines) = (core.current.volume, Array(lines().prefix(answers)))
        volume.head.nextIndex = 4 + removed
        for index in lines.indices { lines[index].isUncrawled = index >= crawled }
        core.state.withLock { [lines] in $0.workers = lines }
        try await SyncTime.resetIfIncomplete(of: GeoVolumes.session(.created), on: volume, core)
        #expect(core.current.queries.contains(Self.reset) == isReset)
    }

    /// An older version recorded nothing when it deleted a session.
    @Test(arguments: [(0, 2, false), (4, 0, false), (2, 0, true), (4, 2, true)])
    func aPositionFromAnUnrecordedSessionIsCheckedToo(crawled: Int, removed: Int, isReset: Bool)
        async throws
    {
        let session = GeoVolumes.session(.created)
        let core = try GeoVolumes([session])
        var (volume, lines) = (core.current.volume, lines())
        volume.head.nextIndex = 4 + removed
        for index in lines.indices { lines[index].isUncrawled = index >= crawled }
        core.state.withLock { [lines] in $0.workers = lines }
        try await SyncTime.resetIfIncomplete(of: session, on: volume, core)
        #expect(core.current.queries.contains(Self.reset) == isReset)
    }
}

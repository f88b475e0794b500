import Feature
import FeatureModel
import FoundationEssentials
import GD2Error
import GlusterModel
import NodeTesting
import RESTAPI
import Testing

@testable import RESTControl
@testable import VolumeData

/// A distribute volume on one node. Requests to remove a brick name the last one.
private struct Core: QuietCore {
    var known: Volume
    var report = RebalanceReport(["status": "1"])
    var isDown = false
    var isJobDone = false
    /// Nil if the node is unreachable during the search.
    var left: [LeftFiles]?
    let version: String

    init(
        sets: Int = 2, state: VolumeState = .started, hasTask: Bool = false, leaving: [Int]? = nil,
        version: String = "11.1"
    ) throws {
        self.version = version
        let bricks = try (0..<sets).map { index in
            Brick(
                id: BrickID(high: 0, low: UInt64(index)), peer: PeerID(high: 0, low: 1),
                path: try BrickPath(validating: "/b\(index)"), index: index)
        }
        let topology = Topology(layout: .distribute, bricks: bricks)
        var head = VolumeHead(
            id: VolumeID(high: 0, low: 1), name: try VolumeName(validating: "gv0"), state: state,
            generation: 1, bricksCount: sets, digest: "")
        var task = VolumeTask(id: "a", command: "start", startedMs: 0, for: topology)
        task.leaving = leaving
        if hasTask { head.tasks = [RebalanceDaemon.kind: task] }
        known = Volume(head: head, topology: topology, options: [:])
    }

    func volume(_ name: String) async throws(GD2Error) -> Volume { known }
    func volumes() async throws(GD2Error) -> [Volume] { [known] }
    func bricks(_ places: [BrickReq], of volume: Volume) async throws(GD2Error) -> [Brick] {
        Array(volume.topology.bricks.suffix(1))
    }
    func hasFinished(_ task: VolumeTask) -> Bool { isJobDone }
    func allPeers() async throws(GD2Error) -> Set<PeerID> { [] }
    func peerName(_ peer: PeerID) -> String { "h1" }
    func place(of brick: Brick) -> String { "h1:\(brick.path)" }
    func storedRecords(
        _ feature: String, of volume: Volume
    ) async throws(GD2Error) -> [String: [UInt8]] { [:] }
    func storeRecords(
        _ changes: [String: [UInt8]?], _ feature: String, of volume: Volume
    ) async throws(GD2Error) {}

    func send<Kind, Argument, Answer>(
        _ call: NodeCall<Kind, Argument, Answer>, _ argument: Argument, to peers: Set<PeerID>
    ) async -> [PeerID: Result<Answer, GD2Error>] {
        if isDown { return [:] }
        let answer = report as? Answer ?? version as? Answer ?? left.flatMap { $0 as? Answer }
        return peers.reduce(into: [:]) { answers, peer in
            answers[peer] = answer.map { .success($0) } ?? .failure(GD2Error(.unavailable, "down"))
        }
    }
}

@Suite struct PreconditionTests {
    @Test func filesMoveOnlyOnAStartedIdleVolume() async throws {
        let (start, shrink) = (RebalanceReq(), VolShrinkReq(bricks: []))
        var (sessions, fixLayout) = (GeoSessions(), RebalanceReq())
        fixLayout.option = "fix-layout"
        sessions.all = [GeoSession(user: "root", volume: "copy", volumeID: "1", hosts: ["far"])]
        sessions.all[0].resyncSeconds = 1
        var resyncing = try Core()
        let resync = try sessions.task(for: resyncing.known, now: .now)
        resyncing.known.head.tasks = [GeoSessions.kind: resync]
        let cases: [(String, any Sendable, Core, String)] = try [
            ("RebalanceStart", start, resyncing, "the resync of far::copy"),
            ("VolumeShrinkStart", shrink, resyncing, "the resync of far::copy"),
            ("RebalanceStart", fixLayout, resyncing, "part of the volume is unavailable"),
            ("RebalanceStart", start, Core(sets: 1), "it is not distributed"),
            ("RebalanceStart", start, Core(state: .stopped), "must be started"),
            ("RebalanceStop", (), Core(state: .stopped, hasTask: true), "must be started"),
            ("RebalanceStart", start, Core(hasTask: true, leaving: [1]), "commit or stop"),
            ("VolumeShrinkStart", shrink, Core(state: .stopped), "must be started"),
            ("VolumeShrinkStart", shrink, Core(hasTask: true), "migration is already running"),
            ("RebalanceStart", start, Core(version: "11.0"), "h1 runs GlusterFS 11.0"),
            ("VolumeShrinkStart", shrink, Core(version: "11.0"), "h1 runs GlusterFS 11.0"),
            ("RebalanceStart", start, Core(), "part of the volume is unavailable"),
            ("VolumeShrinkStart", shrink, Core(), "part of the volume is unavailable"),
        ]
        let routes = RebalanceRoutes.all + ShrinkRoutes.all
        for (name, body, core, cause) in cases {
            let route = try #require(routes.first { $0.description.name == name })
            let error = await #expect(throws: GD2Error.self) {
                _ = try await route.answer(body, RouteCall(caller: "test", parameters: [:]), core)
            }
            #expect(error?.message.contains(cause) == true, "\(name): \(cause)")
        }
    }

    /// This node fails the query for its geo-replication workers.
    @Test(arguments: [2, nil])
    func aSetThatDoesNotAnswerMayBeInItsFirstCrawl(firstIndexEnd: Int?) async throws {
        var (core, sessions) = (try Core(), GeoSessions())
        sessions.all = [GeoSession(user: "root", volume: "copy", volumeID: "1", hosts: ["far"])]
        sessions.all[0].firstIndexEnd = firstIndexEnd
        let task = try sessions.task(for: core.known, now: .now)
        core.known.head.tasks = [GeoSessions.kind: task]
        var message = ""
        do {
            try await GeoCrawls.requireNoFirstCrawl(of: core.known, core)
        } catch { message = error.message }
        #expect(message.contains("finished its first copy: h1: down") == (firstIndexEnd != nil))
    }

    @Test(arguments: [false, true])
    func aCrawlAndAMigrationCannotBothStart(beginsCrawl: Bool) throws {
        var (checked, sessions) = (try Core().known, GeoSessions())
        sessions.all = [GeoSession(user: "root", volume: "copy", volumeID: "1", hosts: ["far"])]
        checked.head.tasks = [GeoSessions.kind: try sessions.task(for: checked, now: .now)]
        sessions.all[0].active = [0, 1]
        if beginsCrawl { sessions.all[0].firstIndexEnd = 2 }
        let tasks = [
            GeoSessions.kind: try sessions.task(for: checked, now: .now),
            MigrationCalls.task: VolumeTask(
                id: "a", command: "start", startedMs: 0, for: checked.topology),
        ]
        for (kind, task) in tasks {
            var current = checked.head
            #expect(!GeoCrawls.overlaps(task, for: kind, checked: checked.head, current: current))
            for (other, rival) in tasks where other != kind { current.tasks?[other] = rival }
            let found = GeoCrawls.overlaps(task, for: kind, checked: checked.head, current: current)
            #expect(found == beginsCrawl, "\(kind)")
        }
    }

    /// Status 1 is running, 2 is stopped, 3 is completed and 4 is failed.
    @Test(arguments: [
        (["status": "1"], true, "still being migrated"),
        (["status": "2"], true, "the migration was stopped"),
        (["status": "4"], true, "the migration failed"),
        (["status": "3"], false, "cannot verify"),
        (["status": "3", "failures": "1"], true, "were not migrated"),
        (["status": "3", "skipped": "1"], true, "were not migrated"),
    ])
    func commitNeedsEvidenceThatBricksAreEmpty(
        report: [String: String], isReachable: Bool, cause: String
    ) async throws {
        var core = try Core(hasTask: true, leaving: [1])
        core.report = RebalanceReport(report)
        let timedOut = Data(#"[{"isComplete":false}]"#.utf8)
        if isReachable { core.left = try JSONDecoder().decode([LeftFiles].self, from: timedOut) }
        let error = await #expect(throws: GD2Error.self) {
            try await ShrinkRoutes.requireEmpty(
                [core.known.topology.bricks[1]], of: core.known, core)
        }
        #expect(error?.message.contains(cause) == true, "\(error?.message ?? "")")
    }

    @Test func aTaskFromAnEarlierEpochHasNoProgress() async throws {
        var core = try Core(hasTask: true)
        core.report = RebalanceReport(RebalanceReport.earlierEpochAnswer)
        let task = try #require(core.known.head.tasks?[RebalanceDaemon.kind])
        let progress = await RebalanceProgress.measure(core.known, task, core)
        #expect(progress?.percent == nil)
    }

    @Test func aRemainingFileBlocksTheCommit() async throws {
        var (core, left) = (try Core(hasTask: true, leaving: [1]), LeftFiles())
        left.first = "/late"
        (core.report, core.left) = (RebalanceReport(["status": "3"]), [left])
        let error = await #expect(throws: GD2Error.self) {
            try await ShrinkRoutes.requireEmpty(
                [core.known.topology.bricks[1]], of: core.known, core)
        }
        #expect(error?.message.contains("/late") == true)
    }

    @Test(arguments: ["VolumeShrinkStatus", "VolumeShrinkStop"], [0, 1])
    func onlyTheLeavingBrickCanBeNamed(name: String, leaving: Int) async throws {
        let route = try #require(ShrinkRoutes.all.first { $0.description.name == name })
        let call = RouteCall(caller: "test", parameters: [:], query: ["bricks": "h1:/b1"])
        var message = ""
        do {
            _ = try await route.answer((), call, Core(hasTask: true, leaving: [leaving]))
        } catch let error as GD2Error { message = error.message }
        #expect(message.contains("h1:/b1 is not being removed") == (leaving == 0), "\(message)")
    }

    /// Status 1 is running, and 3 is completed.
    @Test(arguments: ["1", "3"], [false, true])
    func onlyAFinishedRebalanceIsReportedAsReset(status: String, includesReset: Bool) async throws {
        var core = try Core(hasTask: true)
        core.report = RebalanceReport(["status": status])
        core.known.head.tasks?[RebalanceDaemon.kind]?.resetBy = "reset-brick"
        let query = includesReset ? ["include-reset": "true"] : [:]
        let call = RouteCall(caller: "test", parameters: [:], query: query)
        let report = try await RebalanceRoutes.report(call, core)
        #expect(report.resetBy == (includesReset && status == "3" ? "reset-brick" : nil))
    }

    @Test(arguments: [false, true], [false, true])
    func onlyARebalanceStaysCompletedWhileANodeIsDown(isDone: Bool, isRemoval: Bool) async throws {
        var core = try Core(hasTask: true, leaving: isRemoval ? [1] : nil)
        (core.isDown, core.isJobDone) = (true, isDone)
        let call = RouteCall(caller: "test", parameters: [:], query: [:])
        let report = try await RebalanceRoutes.report(call, core)
        #expect(report.isOver == (isDone && !isRemoval))
    }

    @Test func aStoppedRemovalIsNotReportedAsATask() async throws {
        var core = try Core(hasTask: true, leaving: [1])
        core.known.head.tasks?[RebalanceDaemon.kind]?.isStopped = true
        let route = try #require(
            RebalanceRoutes.all.first { $0.description.name == "RebalanceStatus" })
        let error = await #expect(throws: GD2Error.self) {
            _ = try await route.answer((), RouteCall(caller: "test", parameters: [:]), core)
        }
        #expect(error?.code == .notFound)
    }
}

import Feature
import FeatureAPI
import GD2Error
import GlusterModel
import RESTAPI
import Synchronization
import Testing

@testable import FeatureControl
@testable import FeatureModel

struct SessionRoutesTests {
    private let call = RouteCall(
        caller: "uid 0", parameters: ["volume": "gv0", "remote": "far2::copy"])

    private func run(
        _ name: String, _ core: GeoVolumes, _ body: (any Sendable)? = nil
    ) async throws -> any Sendable {
        let routes = ControlPart.geoReplication.routes
        let route = try #require(routes.first { $0.description.name == name })
        return try await route.answer(body ?? route.description.defaultBody ?? (), call, core)
    }

    private func refusal(
        _ name: String, _ core: GeoVolumes, _ body: (any Sendable)? = nil
    ) async -> String? {
        do { _ = try await run(name, core, body) } catch {
            return (error as? GD2Error)?.message ?? "\(error)"
        }
        return nil
    }

    private let spec = GeorepCreateReq(
        volume: "gv0", remoteHosts: [GeorepHost("Far2 ")], remoteVolume: "copy")

    private func restored() throws -> GeoVolumes {
        let core = try GeoVolumes([GeoVolumes.session()])
        let tasks = try SessionResync.tasks(afterRestoring: core.current.volume)
        core.state.withLock { $0.volume.head.tasks = tasks }
        return core
    }

    @Test func aRestoredVolumeIsOutOfSyncUntilEverySetIsCrawled() async throws {
        let core = try restored()
        #expect(GeoSessions(of: core.current.volume).all.first?.state == .paused)
        #expect(await refusal("GeorepResume", core)?.contains("resync gv0") == true)
        core.state.withLock { $0.filled = [0, 1, 2] }
        #expect(await refusal("GeorepResync", core) != nil)
        core.state.withLock { $0.filled = [0, 1, 2, 3] }
        let session = try await run("GeorepResync", core) as? GeorepSession
        #expect(session?.resync == "pending")
        #expect(core.current.queries.contains(GeoCalls.resetSyncTime.name))
        for brick in [0, 3] {
            let codes = try await SessionHealth.examine(core).map(\.code)
            #expect(codes == ["GEO_REPLICATION_DIVERGED"])
            var worker = GeorepWorker(host: "", peerID: "", brick: "", status: "Active")
            worker.lastSynced = 1
            let line = GeoCalls.WorkerLine(
                remote: GeoVolumes.remoteID, brick: brick, worker: worker)
            core.state.withLock { $0.workers.append(line) }
            _ = try await SessionResync.recordFinished(of: core.current.volume, core)
        }
        #expect(try await SessionHealth.examine(core).isEmpty)
    }

    @Test(arguments: [true, false])
    func aNewSessionNeedsTheResyncUnlessTheSecondaryIsEmpty(isEmpty: Bool) async throws {
        let core = try restored()
        core.state.withLock { $0.remoteFiles = isEmpty ? [] : ["newer"] }
        _ = try await run("GeorepDelete", core)
        var forced = spec
        forced.force = true
        _ = try await run("GeorepCreateByName", core, forced)
        let message = await refusal("GeorepStart", core)
        #expect((message == nil) == isEmpty)
    }

    @Test(arguments: [true, false])
    func deletingTheSessionDoesNotHideARestore(isRecreatedFirst: Bool) async throws {
        let core = try GeoVolumes([GeoVolumes.session()])
        core.state.withLock { $0.remoteFiles = ["newer"] }
        var forced = spec
        forced.force = true
        _ = try await run("GeorepDelete", core)
        if isRecreatedFirst { _ = try await run("GeorepCreateByName", core, forced) }
        let tasks = try SessionResync.tasks(afterRestoring: core.current.volume)
        core.state.withLock { $0.volume.head.tasks = tasks }
        if !isRecreatedFirst { _ = try await run("GeorepCreateByName", core, forced) }
        #expect(await refusal("GeorepStart", core)?.contains("resync gv0") == true)
    }

    @Test func aResyncIsRefusedDuringAMigration() async throws {
        let core = try restored()
        let topology = core.current.volume.topology
        let task = VolumeTask(id: "1", command: "start", startedMs: 0, for: topology)
        core.state.withLock { $0.volume.head.tasks?[MigrationCalls.task] = task }
        #expect(await refusal("GeorepResync", core)?.contains("rebalance") == true)
    }

    @Test func aSessionGoesThroughItsStates() async throws {
        let core = try GeoVolumes()
        let made = try await run("GeorepCreateByName", core, spec) as? GeorepSession
        #expect(made?.remote == "far2::copy" && made?.state == .created)
        #expect(made?.remoteHosts.map(\.host) == ["far2", "far1"])
        #expect(core.current.options["changelog.changelog"] == "on")
        #expect(await refusal("GeorepCreateByName", core, spec)?.contains("already") == true)
        #expect(await refusal("GeorepResume", core)?.contains("is \"created\"") == true)
        for (verb, state) in [
            ("Start", GeorepSession.State.started), ("Pause", .paused), ("Resume", .started),
            ("Stop", .stopped), ("Start", .started),
        ] {
            let now = try await run("Georep\(verb)", core) as? GeorepSession
            #expect(now?.state == state, "\(verb)")
        }
        _ = try await run("GeorepDelete", core)
        #expect(GeoSessions(of: core.current.volume).all.isEmpty)
        #expect(await refusal("GeorepStart", core)?.contains("no geo-replication session") == true)
        let expected = "created started paused resumed stopped started deleted"
        #expect(core.current.events == expected.split(separator: " ").map { "georep.\($0)" })
    }

    @Test func aNodeThatTheOtherSiteRefusesIsNamedWithTheWayOut() async throws {
        let core = try GeoVolumes()
        core.state.withLock { $0.refusal = "root@far2: Permission denied (publickey)" }
        let why = try #require(await refusal("GeorepCreateByName", core, spec))
        #expect(why.hasPrefix("cannot query volume copy on far2 from h2"))
        #expect(why.contains("geo-replication key gv0"))
        #expect(GeoSessions(of: core.current.volume).all.isEmpty)
    }

    @Test func gd2sClientCreatesASessionBeforeItPushesTheKey() async throws {
        let core = try GeoVolumes()
        core.state.withLock { $0.refusal = "root@far2: Permission denied (publickey)" }
        let made = try await SessionCreation(spec, remoteID: GeoVolumes.remoteID, core)
        #expect(made.session.volumeID == GeoVolumes.remoteID)
        core.state.withLock { $0.refusal = "No route to host" }
        await #expect(throws: GD2Error.self) {
            try await SessionCreation(spec, remoteID: GeoVolumes.remoteID, core)
        }
    }

    @Test func eachSessionChangeEmitsAnEvent() throws {
        var tuned = GeoVolumes.session()
        tuned.options["sync-jobs"] = "2"
        let life =
            [.created, .started, .paused, .started].map(GeoVolumes.session) + [tuned]
            + [.started, .stopped].map(GeoVolumes.session)
        let tasks = try life.map { try GeoVolumes.volume([$0]).head.tasks?[GeoSessions.kind] }
        let names = zip([nil] + tasks, tasks + [nil]).flatMap(SessionEvents.between).map(\.name)
        let expected = "created started paused resumed config.set config.reset stopped deleted"
        #expect(names == expected.split(separator: " ").map { "georep.\($0)" })
    }

    @Test(arguments: ["Active", "Passive"]) func doctorReportsSkippedChanges(status: String)
        async throws
    {
        let core = try GeoVolumes([GeoVolumes.session()])
        var worker = GeorepWorker(host: "", peerID: "", brick: "/d", status: status)
        worker.failures = 1
        let line = GeoCalls.WorkerLine(remote: GeoVolumes.remoteID, brick: 0, worker: worker)
        core.state.withLock { $0.workers = [line] }
        let found = try await SessionHealth.examine(core)
        #expect(found.map(\.code) == ["GEO_REPLICATION_DIVERGED"])
        #expect(found.first?.command == "glustercli geo-replication resync gv0 far1::copy")
    }

    @Test func doctorReportsFaultyWorkers() async throws {
        let core = try GeoVolumes([GeoVolumes.session()])
        #expect(try await SessionHealth.examine(core).isEmpty)
        let lines = ["Faulty", "Active", "Passive", "Faulty"].enumerated().map { index, status in
            GeoCalls.WorkerLine(
                remote: GeoVolumes.remoteID, brick: index,
                worker: GeorepWorker(host: "", peerID: "", brick: "/d", status: status))
        }
        core.state.withLock { $0.workers = lines }
        let finding = try #require(try await SessionHealth.examine(core).first)
        #expect(!finding.isError && finding.why.contains("h1:/d/1 and 1 more"))
        core.state.withLock { $0.workers = [lines[0]] }
        #expect(try await SessionHealth.examine(core).first?.isError == true)
    }

    @Test func aVolumeKeepsItsKey() async throws {
        let core = try GeoVolumes()
        let first = try await run("GeorepSSHKeyGenerate", core) as? [GeorepKey]
        #expect(first?.first?.text == "ssh-ed25519 AAAA gv0")
        #expect(core.current.records.keys.sorted() == [GeoKeyPair.record])
        #expect(try await run("GeorepSSHKeyGet", core) as? [GeorepKey] == first)
    }

    @Test(arguments: [
        "", "ssh-rsa AAAA", "ssh-ed25519 A*A", "ssh-ed25519",
        "command=\"sh\" ssh-ed25519 \(String(repeating: "A", count: 400))",
    ])
    func rejectsInvalidKeys(text: String) {
        #expect(throws: GD2Error.self) { try GeoKeyRoutes.validated(text) }
    }

    @Test func stripsOptionsAndCommentsFromAKey() throws {
        #expect(
            try GeoKeyRoutes.validated(" command=\"sh\" ssh-ed25519 AAAA me\r\n")
                == "ssh-ed25519 AAAA")
    }

    @Test(arguments: [
        ("Start", GeorepSession.State.started), ("Pause", .paused), ("Pause", .stopped),
    ])
    func invalidTransitionsAreRejected(verb: String, state: GeorepSession.State) async throws {
        let core = try GeoVolumes([GeoVolumes.session(state)])
        let why = await refusal("Georep\(verb)", core)
        #expect(why?.contains("cannot \(verb.lowercased()) geo-replication") == true)
        #expect(why?.contains("the session's state is") == true)
    }

    @Test(arguments: [
        ("Start", GeorepSession.State.stopped), ("Pause", .started), ("Resume", .paused),
    ])
    func transitionsRequireAStartedVolume(verb: String, state: GeorepSession.State) async throws {
        let core = try GeoVolumes([GeoVolumes.session(state)])
        core.state.withLock { $0.volume.head.state = .stopped }
        #expect(await refusal("Georep\(verb)", core)?.contains("gv0 is not started") == true)
    }
}

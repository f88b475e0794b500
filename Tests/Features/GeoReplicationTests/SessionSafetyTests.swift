import Feature
import GD2Error
import GeoReplicationAPI
import GlusterModel
import Synchronization
import Testing

@testable import GeoReplication

@Suite struct SessionSafetyTests {
    private static let reset = "geo-replication.reset-sync-time"

    private func create(_ core: GeoVolumes, force: Bool? = nil) async throws {
        var request = GeorepCreateReq(
            volume: "gv0", remoteHosts: [GeorepHost("far1")], remoteVolume: "copy")
        request.force = force
        _ = try await SessionCreation(request, remoteID: nil, core)
            .carryOut(for: RouteCall(caller: "test", parameters: [:]))
    }

    @Test func aVolumeWithFilesNeedsForce() async throws {
        let core = try GeoVolumes()
        core.state.withLock { $0.remoteFiles = ["report"] }
        let error = await #expect(throws: GD2Error.self) { try await create(core) }
        #expect(error?.message.contains(#"it has files ("report")"#) == true)
        #expect(core.current.options.isEmpty)
        try await create(core, force: true)
        #expect(!core.current.questions.contains(Self.reset))
    }

    @Test func aSessionToAnEmptyVolumeStartsFromTheBeginning() async throws {
        let core = try GeoVolumes()
        try await create(core)
        #expect(core.current.questions.contains(Self.reset))
    }

    @Test func changelogsAreRequiredWhileASessionExists() throws {
        #expect(Sessions.requiredOptions(of: try GeoVolumes.volume()).isEmpty)
        let required = Sessions.requiredOptions(of: try GeoVolumes.volume([GeoVolumes.session()]))
        #expect(required["changelog.changelog"]?.contains("far1::copy") == true)
    }

    /// The two nodes finished moving files at 100 and 110. The first one has the active worker.
    @Test(arguments: [
        (GeorepSession.State.started, 111, true), (.stopped, 111, true), (.started, 105, false),
        (.paused, 90, false), (.created, 0, true),
    ])
    func aSetStaysUntilItsChangesAreCopied(
        state: GeorepSession.State, copiedUntil: Int, isAllowed: Bool
    ) async throws {
        let core = try GeoVolumes([GeoVolumes.session(state)])
        let worker = GeorepWorker(host: "", peerID: "", brick: "", status: "Active")
        let lines = [(2, 100, copiedUntil), (3, 110, 0)].map {
            WorkerReport.Line(
                remote: GeoVolumes.remoteID, brick: $0, worker: worker, emptiedAt: $1,
                copiedUntil: $2)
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
}

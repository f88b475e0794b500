import FeatureAPI
import FeatureModel
import FoundationEssentials
import GlusterModel
import StoreAPI
import StoreMirror
import Testing

@testable import BrickService

extension SupervisorTests {
    private func restored(_ volume: Volume) -> ClusterState {
        var next = state([volume])
        next.identity = StoreIdentity(
            cluster: ClusterID(high: 0, low: 1), peer: own, epoch: Epoch(2))
        return next
    }

    private func migrating(_ id: String, in epoch: Epoch?, leaving: [Int]? = nil) throws -> Volume {
        var result = try volume("gv0", on: [own, own, own, own])
        var task = VolumeTask(id: id, command: "start", startedMs: 1, for: result.topology)
        task.epoch = epoch
        task.leaving = leaving
        result.head.tasks = ["rebalance": task]
        return result
    }

    /// Older versions write tasks without an epoch.
    @Test(arguments: [false, true])
    func aMigrationStopsInANewEpoch(hasEpoch: Bool) async throws {
        let supervisor = supervisor()
        let old = try migrating("a", in: hasEpoch ? Epoch(1) : nil)
        await supervisor.update(state([old]))
        #expect(await supervisor.heldMigrations == [old.id])
        await supervisor.update(restored(old))
        #expect(await supervisor.heldMigrations.isEmpty)
        let new = try migrating("b", in: hasEpoch ? Epoch(2) : nil)
        await supervisor.update(restored(new))
        #expect(await supervisor.heldMigrations == [new.id])
    }

    /// Status 2 is stopped, and 3 is completed.
    @Test(arguments: [false, true])
    func onlyARebalanceStaysCompletedInANewEpoch(isRemoval: Bool) async throws {
        let supervisor = supervisor()
        let old = try migrating("a", in: Epoch(1), leaving: isRemoval ? [2, 3] : nil)
        await supervisor.update(state([old]))
        try await supervisor.finishWalk(of: old, unreadable: nil)
        try await supervisor.finishTask("rebalance", of: old.id, answer: ["status": "3"])
        await supervisor.update(restored(old))
        let answer = await supervisor.finishedTask("rebalance", of: old)
        #expect(answer?["status"] == (isRemoval ? "2" : "3"))
    }

    @Test(arguments: [false, true])
    func onlyAFailbackSessionStopsInANewEpoch(isFailback: Bool) async throws {
        let supervisor = supervisor()
        var primary = try volume("gv0", on: [own, own])
        var session = GeoSession(user: "root", volume: "copy", volumeID: "1", hosts: ["h4"])
        session.state = .started
        session.isFailback = isFailback
        var sessions = GeoSessions()
        sessions.all = [session]
        var task = try sessions.task(for: primary, now: .now)
        task.epoch = Epoch(1)
        primary.head.tasks = [GeoSessions.kind: task]
        await supervisor.update(restored(primary))
        let kind = session.workerKind(on: primary.topology.bricks[0])
        let isWanted = await supervisor.hasSlot(.daemon(kind: kind, primary.id))
        #expect(isWanted != isFailback)
        let rewritten = try sessions.task(for: primary, now: .now)
        #expect(rewritten.epoch == (isFailback ? task.epoch : nil))
    }

    @Test(arguments: [false, true])
    func rewritingSessionsResumesNoFailbackOrResync(isFailback: Bool) async throws {
        let supervisor = supervisor()
        var primary = try volume("gv0", on: [own, own])
        var session = GeoSession(user: "root", volume: "copy", volumeID: "1", hosts: ["h4"])
        session.state = .started
        session.isFailback = isFailback
        session.resyncSeconds = isFailback ? nil : 1
        var sessions = GeoSessions()
        sessions.all = [session]
        let old = try sessions.task(for: primary, now: Date(timeIntervalSince1970: 1))
        primary.head.tasks = [GeoSessions.kind: old]
        await supervisor.update(state([primary]))
        await supervisor.update(restored(primary))
        var rewritten = try sessions.task(for: primary, now: .now)
        rewritten.epoch = Epoch(2)
        primary.head.tasks = [GeoSessions.kind: rewritten]
        await supervisor.update(restored(primary))
        let answer = await supervisor.finishedTask(GeoSessions.kind, of: primary)
        #expect(answer != nil)
    }
}

extension Supervisor {
    fileprivate func hasSlot(_ role: ProcessRole) -> Bool { slots[role] != nil }
}

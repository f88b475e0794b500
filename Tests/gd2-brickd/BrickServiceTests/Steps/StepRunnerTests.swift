import GD2Error
import GlusterModel
import StoreAPI
import StoreTesting
import Synchronization
import TestTiming
import Testing
import Transaction

@testable import BrickService

@Suite struct StepRunnerTests {
    @Test func aStepIsLookedUpByItsName() async throws {
        let (on, off) = (NotedAction("barrier-on"), NotedAction("barrier-off"))
        try await StepFixture.with([on, off]) { node in
            let record = try await node.journal("barrier-on")
            try await node.run(record)
            try await node.run(record)
            try await node.run(record, isUndo: true)
        }
        #expect(on.done.withLock(\.self) == ["run gv1", "run gv1", "undo gv1"])
        #expect(off.done.withLock(\.self) == [])
    }

    @Test(arguments: [false, true])
    func anUnknownStepFailsWithUpgradeAdvice(isUndo: Bool) async throws {
        try await StepFixture.with([]) { node in
            let record = try await node.journal("scrub-now")
            let error = await #expect(throws: GD2Error.self) {
                try await node.run(record, isUndo: isUndo)
            }
            #expect(
                error?.message
                    == "gd2-brickd on this node does not support the job step scrub-now; "
                    + "upgrade gd2 on this node")
            #expect(error?.code == .unavailable)
        }
    }

    @Test func rejectsAStepForAnotherNode() async throws {
        let action = NotedAction("barrier-on")
        try await StepFixture.with([action]) { node in
            let record = try await node.journal("barrier-on", on: PeerID(high: 9, low: 9))
            let error = await #expect(throws: GD2Error.self) { try await node.run(record) }
            #expect(error?.code == .invalid)
        }
        #expect(action.done.withLock(\.self) == [])
    }

    @Test func bricksAreNotMarkedWithAViewFromBeforeARestore() async throws {
        let action = NotedAction("prepare", marksBricks: true)
        try await StepFixture.with([action]) { node in
            let record = try await node.journal("prepare", epoch: Epoch(2))
            async let run: Void = node.run(record)
            try await until { node.clock.pending.contains(BrickService.Limits.viewWait) }
            #expect(action.done.withLock(\.self) == [])
            await node.store.raiseEpoch()
            try await run
        }
        #expect(action.done.withLock(\.self) == ["run gv1"])
    }

    @Test func anOldCoordinatorIsRefused() async throws {
        let action = NotedAction("barrier-on")
        try await StepFixture.with([action]) { node in
            let old = try await node.journal("barrier-on", token: 5)
            let new = try await node.journal("barrier-on", token: 8)
            try await node.run(new, isUndo: true)
            for record in [old, new] {
                let error = await #expect(throws: GD2Error.self) { try await node.run(record) }
                #expect(error?.code == .preconditionFailed)
            }
        }
        #expect(action.done.withLock(\.self) == ["undo gv1"])
    }

    @Test(arguments: [("/b/x", true), ("/b", true), ("/b/y", false)])
    func twoTransactionsDoNotMarkOneDirectory(path: String, isRefused: Bool) async throws {
        let action = NotedAction("mark", marksBricks: true)
        try await StepFixture.with([action]) { node in
            _ = try await node.journal("mark", volume: 2, at: path)
            let record = try await node.journal("mark", volume: 1, at: "/b/x")
            let error = await errorOf { try await node.run(record) }
            #expect((error?.code == .conflict) == isRefused)
            #expect(isRefused == (error?.message.contains("create-volume on volume gv2") == true))
        }
    }

    /// Otherwise the aborted transaction's volume ID would be mistaken for the directory's original
    /// state.
    @Test func aPendingCleanupOfTheDirectoryRunsFirst() async throws {
        let action = NotedAction("mark", marksBricks: true)
        try await StepFixture.with([action]) { node in
            for (volume, path) in [(2, "/b/x"), (3, "/b/y")] as [(UInt64, String)] {
                var aborted = try await node.journal("mark", volume: volume, at: path)
                aborted.phase = .undoing(step: 0, cause: .coordinatorLost)
                let left = try #require(PendingCleanup(of: aborted, step: 0))
                let key = node.keys.pendingCleanup(aborted.id, step: 0, of: StepFixture.peer)
                try await node.put(left, at: key)
                _ = try await node.store.txn(
                    if: [], then: [.delete(key: node.keys.transaction(aborted.id))])
            }
            try await node.run(node.journal("mark", volume: 1, at: "/b/x"))
        }
        #expect(action.done.withLock(\.self) == ["undo gv2", "run gv1"])
    }

    private final class Progress: Sendable {
        let hasBegun = Atomic(false)
        let isUndone = Atomic(false)
        let mayEnd = Atomic(false)
    }

    /// Otherwise the rest of the step would never be undone.
    @Test func anUndoWaitsForItsStepToFinish() async throws {
        let progress = Progress()
        let action = NotedAction("barrier-on") { _, isRun in
            guard isRun else { return progress.isUndone.store(true, ordering: .relaxed) }
            progress.hasBegun.store(true, ordering: .relaxed)
            _ = try? await eventually { progress.mayEnd.load(ordering: .relaxed) }
        }
        try await StepFixture.with([action]) { node in
            let record = try await node.journal("barrier-on")
            async let run: Void = node.run(record)
            try await until { progress.hasBegun.load(ordering: .relaxed) }
            async let undo: Void = node.run(record, isUndo: true)
            try await until("the undo is queued, or has overtaken the step") {
                let isQueued = await node.steps.waiting.values.contains { !$0.isEmpty }
                return isQueued || progress.isUndone.load(ordering: .relaxed)
            }
            progress.mayEnd.store(true, ordering: .relaxed)
            try await run
            try await undo
        }
        #expect(action.done.withLock(\.self) == ["run gv1", "undo gv1"])
    }

    private func errorOf(_ body: () async throws -> Void) async -> GD2Error? {
        do {
            try await body()
            return nil
        } catch { return error as? GD2Error }
    }
}

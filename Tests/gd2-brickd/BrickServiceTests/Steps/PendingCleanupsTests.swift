import EventLoops
import GD2Error
import GlusterModel
import StoreAPI
import StoreMirror
import StoreTesting
import Synchronization
import Testing
import Transaction

@testable import BrickService

/// Cleanups that transactions queued for this node while it was unreachable.
@Suite struct PendingCleanupsTests {
    /// Counts pauses without sleeping.
    private final class Pauses: Sendable {
        let count = Mutex(0)
        var clock: ServiceClock {
            ServiceClock(
                now: { .zero }, unixMs: { 0 }, sleep: { _ in self.count.withLock { $0 += 1 } })
        }
    }

    /// Queues an undo for each of `paths`, and waits until the node has run them all.
    private static func clean(
        _ paths: [String], _ action: NotedAction, _ clock: ServiceClock = .system
    ) async throws {
        try await StepFixture.with([action]) { node in
            for (volume, path) in zip((1 as UInt64)..., paths) {
                var aborted = try await node.journal("mark", volume: volume, at: path)
                aborted.phase = .undoing(step: 0, cause: .coordinatorLost)
                let left = try #require(PendingCleanup(of: aborted, step: 0))
                let key = node.keys.pendingCleanup(aborted.id, step: 0, of: StepFixture.peer)
                try await node.put(left, at: key)
            }
            // This version cannot decode the record, so it must belong to a later version.
            let other = node.keys.pendingCleanups(of: StepFixture.peer) + "later"
            try await node.put(["moon": "full"], at: other)
            let cleanups = PendingCleanups(
                store: node.store, mirror: node.mirror, steps: node.steps, log: node.log,
                clock: clock)
            try await withThrowingTaskGroup(of: Void.self) { group in
                group.addTask { try await cleanups.run() }
                cleanups.see(node.mirror.view)
                let prefix = node.keys.pendingCleanups(of: StepFixture.peer)
                _ = try await node.mirror.first(timeout: .untilTheTestEnds) { view in
                    view.values.below(prefix).map(\.key) == [other]
                }
                group.cancelAll()
            }
        }
    }

    @Test func removesFinishedCleanups() async throws {
        let action = NotedAction("mark")
        try await Self.clean(["/b/x", "/b/y"], action)
        #expect(action.done.withLock(\.self) == ["undo gv1", "undo gv2"])
    }

    @Test func retriesAFailedCleanupAfterAPause() async throws {
        let (pauses, failures) = (Pauses(), Pauses())
        let action = NotedAction("mark") { step, _ throws(GD2Error) in
            let isFirst = failures.count.withLock { count in
                guard step.arguments.name.description == "gv1" else { return false }
                count += 1
                return count == 1
            }
            if isFirst { throw GD2Error(.conflict, "its process still runs") }
        }
        try await Self.clean(["/b/x", "/b/y"], action, pauses.clock)
        // The view may lag behind the finished cleanups, so more entries can follow.
        #expect(action.done.withLock(\.self).prefix(2) == ["undo gv2", "undo gv1"])
        #expect(pauses.count.withLock(\.self) >= 1)
    }
}

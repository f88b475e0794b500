import EventLoops
import Synchronization

/// Counts the changes that this node's control loops react to: node liveness, the route to the
/// store, its leader, and peer records. The loops poll less often while nothing changes.
final class ChangeSignal: Sendable {
    private let count = Atomic(0)

    var number: Int { count.load(ordering: .relaxed) }

    func happened() { count.add(1, ordering: .relaxed) }

    /// Sleeps between two iterations of a control loop. The pause is long only while `isCalm` holds
    /// and the counter still equals `seen`, its value at the start of the last iteration.
    func pause(
        every period: Duration = Limits.reconcileEvery, atMost longest: Duration = Limits.calmPause,
        since seen: Int, isCalm: @escaping @Sendable () -> Bool
    ) async throws {
        let skips = isCalm() ? Int(longest / period) - 1 : 0
        try await Tick.next(every: period, skipping: skips) { self.number == seen && isCalm() }
    }
}

import EventLoops
import Synchronization

/// Counts what changes for this node's keepers: other nodes, their state, the way to the store and
/// who leads it, and the records of peers. While nothing does, keepers look only now and then.
final class News: Sendable {
    private let count = Atomic(0)

    var number: Int { count.load(ordering: .relaxed) }

    func happened() { count.add(1, ordering: .relaxed) }

    /// Between two looks of a keeper: short, unless `isCalm` and nothing has happened since `seen`,
    /// the number when the last look began.
    func pause(
        every period: Duration = Limits.keeperEvery, atMost longest: Duration = Limits.calmPause,
        since seen: Int, isCalm: @escaping @Sendable () -> Bool
    ) async throws {
        let skips = isCalm() ? Int(longest / period) - 1 : 0
        try await Tick.next(every: period, skipping: skips) { self.number == seen && isCalm() }
    }
}

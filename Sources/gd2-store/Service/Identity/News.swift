import EventLoopTasks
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
        isCalm: Bool, since seen: Int, _ sleep: (Duration) async throws -> Void = News.sleep
    ) async throws {
        for _ in 0..<Limits.calmLooks {
            try await sleep(Limits.keeperEvery)
            if !isCalm || number != seen { return }
        }
    }

    static func sleep(_ duration: Duration) async throws { try await Tick.next(every: duration) }
}

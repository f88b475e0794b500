public import GD2Error
import Synchronization

/// Runs operations with the same key one at a time. It is not reentrant.
public final class KeyedLock<Key: Hashable & Sendable>: Sendable {
    /// The waiting tasks for each key that is locked.
    private let waiters = Mutex<[Key: [AsyncStream<Void>.Continuation]]>([:])

    public init() {}

    /// Throws `unavailable`, without running `body`, if the task is cancelled while it waits.
    public func run<Value>(for key: Key, _ body: () async throws(GD2Error) -> Value)
        async throws(GD2Error) -> Value
    {
        while true {
            let (released, waiter) = AsyncStream.makeStream(of: Void.self)
            if acquire(key, orEnqueue: waiter) { break }
            for await _ in released {}
            if Task.isCancelled {
                throw GD2Error(.unavailable, "another operation is still running; try again")
            }
        }
        defer { release(key) }
        return try await body()
    }

    private func acquire(_ key: Key, orEnqueue waiter: AsyncStream<Void>.Continuation) -> Bool {
        waiters.withLock { waiters in
            let queue = waiters[key]
            waiters[key] = queue.map { $0 + [waiter] } ?? []
            return queue == nil
        }
    }

    private func release(_ key: Key) {
        let queue = waiters.withLock { $0.removeValue(forKey: key) }
        for waiter in queue ?? [] { waiter.finish() }
    }
}

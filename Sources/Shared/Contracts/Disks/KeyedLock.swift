public import GD2Error
import Synchronization

/// Runs operations with the same key one at a time, in order of arrival. It is not reentrant.
public final class KeyedLock<Key: Hashable & Sendable>: Sendable {
    /// A release wakes only the next task, because thousands can wait for one disk.
    private struct Queue {
        var holder = 0
        var last = 0
        var waiters: [Int: AsyncStream<Void>.Continuation] = [:]

        mutating func add(_ waiter: AsyncStream<Void>.Continuation) -> Int {
            last += 1
            waiters[last] = waiter
            return last
        }

        mutating func next() -> AsyncStream<Void>.Continuation? {
            while holder < last {
                holder += 1
                if let waiter = waiters.removeValue(forKey: holder) { return waiter }
            }
            return nil
        }
    }

    /// Has an entry for each key that is locked.
    private let queues = Mutex<[Key: Queue]>([:])

    public init() {}

    /// Throws `unavailable`, without running `body`, if the task is cancelled while it waits.
    public func run<Value>(for key: Key, _ body: () async throws(GD2Error) -> Value)
        async throws(GD2Error) -> Value
    {
        let (granted, waiter) = AsyncStream.makeStream(of: Void.self)
        if let ticket = acquire(key, orEnqueue: waiter) {
            for await _ in granted {}
            if Task.isCancelled {
                let isHolder = queues.withLock {
                    $0[key]?.waiters.removeValue(forKey: ticket) == nil
                }
                if isHolder { release(key) }
                throw GD2Error(.unavailable, "another operation is still running; try again")
            }
        }
        defer { release(key) }
        return try await body()
    }

    func waiterCount(for key: Key) -> Int { queues.withLock { $0[key]?.waiters.count ?? 0 } }

    /// Returns the place in the queue, or nil if the key was free.
    private func acquire(_ key: Key, orEnqueue waiter: AsyncStream<Void>.Continuation) -> Int? {
        queues.withLock { queues in
            let ticket = queues[key]?.add(waiter)
            if ticket == nil { queues[key] = Queue() }
            return ticket
        }
    }

    private func release(_ key: Key) {
        let next = queues.withLock { queues in
            let next = queues[key]?.next()
            if next == nil { queues[key] = nil }
            return next
        }
        next?.finish()
    }
}

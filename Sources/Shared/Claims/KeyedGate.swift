import Synchronization

/// Runs the operations on each key one at a time. It is not reentrant.
package final class KeyedGate: Sendable {
    /// The waiting tasks for each key that is in use.
    private let waiters = Mutex<[String: [AsyncStream<Void>.Continuation]]>([:])

    package init() {}

    /// Waits for the running operation, unless the task is cancelled.
    package func run<Value>(_ key: String, _ body: () async throws -> Value) async throws -> Value {
        while true {
            let (released, waiter) = AsyncStream.makeStream(of: Void.self)
            if enter(key, orEnqueue: [waiter]) { break }
            for await _ in released {}
            try Task.checkCancellation()
        }
        defer { leave(key) }
        return try await body()
    }

    /// Runs up to `count` operations with this key at a time.
    func run<Value>(_ key: String, atOnce count: Int, _ body: () async throws -> Value) async throws
        -> Value
    {
        try await run("\(key) \(Int.random(in: 0..<count))", body)
    }

    /// Throws `busy` instead of waiting.
    package func runIfFree<Value>(_ key: String, _ body: () async throws -> Value) async throws
        -> Value
    {
        guard enter(key, orEnqueue: []) else {
            throw ClaimError(.busy, "another operation on \(key) is running; try again")
        }
        defer { leave(key) }
        return try await body()
    }

    private func enter(_ key: String, orEnqueue new: [AsyncStream<Void>.Continuation]) -> Bool {
        waiters.withLock { waiters in
            let queue = waiters[key]
            waiters[key] = queue.map { $0 + new } ?? []
            return queue == nil
        }
    }

    private func leave(_ key: String) {
        let queue = waiters.withLock { $0.removeValue(forKey: key) }
        for waiter in queue ?? [] { waiter.finish() }
    }
}

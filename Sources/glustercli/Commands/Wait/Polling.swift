import EventLoops

/// Repeats an attempt until it succeeds or a time limit passes. It makes at least one attempt.
package struct Polling {
    package let limit: Duration
    package let pause: Duration
    var clock = ServiceClock.system

    package init(limit: Duration, pause: Duration) {
        self.limit = limit
        self.pause = pause
    }

    /// Returns false if `isDone` is still false at the limit.
    package func wait(until isDone: () async throws -> Bool) async throws -> Bool {
        let deadline = clock.now() + limit
        while true {
            if try await isDone() { return true }
            guard clock.now() < deadline else { return false }
            try await clock.sleep(pause)
        }
    }

    /// Repeats `attempt` while it throws a transient error. Throws the last error at the limit.
    package func retry<Value>(
        on isTransient: (any Error) -> Bool, _ attempt: () async throws -> Value
    ) async throws -> Value {
        let deadline = clock.now() + limit
        while true {
            do { return try await attempt() } catch {
                guard isTransient(error), clock.now() < deadline else { throw error }
            }
            try await clock.sleep(pause)
        }
    }
}

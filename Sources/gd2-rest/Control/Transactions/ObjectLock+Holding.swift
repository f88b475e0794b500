import GD2Error
import GlusterModel
import StoreAPI
import StoreMirror

/// The locks that the running task holds through `ObjectLock.holding`.
enum HeldLocks {
    /// ``FeatureRecords`` adds these to its writes, so that a feature cannot omit them.
    @TaskLocal static var conditions: [Compare] = []

    static func adding<Value>(_ condition: Compare, _ body: () async throws -> Value)
        async throws -> Value
    {
        try await Self.$conditions.withValue(conditions + [condition], operation: body)
    }
}

extension ObjectLock {
    /// Runs `body` under a lock that belongs to no job, with a view that includes all earlier
    /// changes. `waiting` is how long to wait for another holder.
    static func holding<Value>(
        _ object: String, _ runner: TransactionRunner, for operation: String,
        waiting: Duration = .zero, _ body: () async throws -> Value
    ) async throws -> Value {
        let (lock, attempt) = try await lock(object, runner, operation, until: .now + waiting)
        let result: Result<Value, any Error>
        do {
            _ = try await runner.mirror.wait(
                for: lock.fence.token, timeout: Limits.mirrorWait)
            let value = try await runner.session.keeping {
                try await HeldLocks.adding(lock.condition, body)
            }
            result = .success(value)
        } catch { result = .failure(error) }
        // A cancelled task, such as a request at its time limit, cannot call the store.
        if await !release(lock, runner.store) {
            runner.abandon(
                AbandonedLock(lock: lock, object: object, transaction: attempt, release: []))
        }
        return try result.get()
    }

    private static func lock(
        _ object: String, _ runner: TransactionRunner, _ operation: String,
        until end: ContinuousClock.Instant
    ) async throws -> (ObjectLock, attempt: TransactionID) {
        while true {
            do {
                return try await lock(object, runner, operation)
            } catch let error as GD2Error where error.code == .conflict && .now < end {
                try await Task.sleep(for: .milliseconds(Limits.stepRetryMs))
            }
        }
    }

    private static func lock(
        _ object: String, _ runner: TransactionRunner, _ operation: String
    ) async throws -> (ObjectLock, attempt: TransactionID) {
        let session = try await runner.session.require()
        var generator = SystemRandomNumberGenerator()
        let attempt = TransactionID(using: &generator)
        let spec = ObjectLock.Spec(
            object: object, operation: operation, job: nil, attempt: attempt)
        do {
            let lock = try await ObjectLock.take(
                spec, session: session,
                identity: try await runner.mirror.identity(of: runner.store),
                store: runner.store)
            if let lock { return (lock, attempt) }
        } catch let error where error as? StoreError == .timedOut || Task.isCancelled {
            runner.abandon(
                AbandonedLock(lock: nil, object: object, transaction: attempt, release: []))
            throw error
        }
        throw GD2Error(.conflict, "cannot lock \(object): another change is in progress; try again")
    }

    /// Returns false if the lock may still be held.
    private static func release(_ lock: ObjectLock, _ store: any KeyValueStore) async -> Bool {
        for _ in 0..<Limits.storeTries {
            let released = try? await store.txn(
                if: [lock.condition], then: [.delete(key: lock.key)])
            if released != nil { return true }
            try? await Task.sleep(for: .milliseconds(Limits.stepRetryMs))
        }
        return false
    }
}

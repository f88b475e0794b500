import GD2Error
import GlusterModel
import StoreAPI
import StoreMirror
import Transaction

extension ObjectLock {
    /// Runs `body` under a lock that is not a job's, with a view that has all earlier changes.
    /// `waiting`: how long another holder is waited for.
    static func holding<Value>(
        _ object: String, _ changes: VolumeChanges, for operation: String,
        waiting: Duration = .zero, _ body: () async throws -> Value
    ) async throws -> Value {
        let lock = try await lock(object, changes, operation, until: .now + waiting)
        let result: Result<Value, any Error>
        do {
            _ = try await changes.mirror.wait(
                for: lock.fence.token, timeout: Limits.mirrorWait)
            result = .success(try await changes.session.keeping(body))
        } catch { result = .failure(error) }
        await release(lock, changes.store)
        return try result.get()
    }

    private static func lock(
        _ object: String, _ changes: VolumeChanges, _ operation: String,
        until end: ContinuousClock.Instant
    ) async throws -> ObjectLock {
        while true {
            do {
                return try await lock(object, changes, operation)
            } catch let error as GD2Error where error.code == .conflict && .now < end {
                try await Task.sleep(for: .milliseconds(Limits.stepRetryMs))
            }
        }
    }

    private static func lock(
        _ object: String, _ changes: VolumeChanges, _ operation: String
    ) async throws -> ObjectLock {
        let session = try await changes.session.require()
        var generator = SystemRandomNumberGenerator()
        let attempt = TransactionID(using: &generator)
        let wish = ObjectLock.Wish(
            object: object, operation: operation, job: nil, attempt: attempt)
        do {
            let lock = try await ObjectLock.take(
                wish, session: session,
                identity: try await changes.mirror.identity(of: changes.store),
                store: changes.store)
            if let lock { return lock }
        } catch StoreError.timedOut {
            changes.runner.abandon(
                AbandonedLock(lock: nil, object: object, transaction: attempt, release: []))
            throw StoreError.timedOut
        }
        throw GD2Error(.conflict, "\(object): another change is just being made: try again")
    }

    /// Else it would stay for as long as this gd2-rest runs.
    private static func release(_ lock: ObjectLock, _ store: any KeyValueStore) async {
        for _ in 0..<Limits.storeTries {
            let released = try? await store.txn(
                if: [lock.condition], then: [.delete(key: lock.key)])
            if released != nil { return }
            try? await Task.sleep(for: .milliseconds(Limits.stepRetryMs))
        }
    }
}

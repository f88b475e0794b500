import EventLoops
import StoreAPI

extension LocalStore {
    /// Runs `operations`, which write `value` at `key`, and retries if no response arrives, for
    /// example because the etcd leader is failing. `conditions` must check that the key is
    /// unchanged, so that at most one attempt takes effect.
    func write(
        _ value: [UInt8], at key: String, if conditions: [Compare],
        then operations: [StoreAPI.Operation]
    ) async throws -> TxnResult {
        let end = clock.now() + Limits.writeWait
        var isUnclear = false
        while true {
            do {
                let result = try await store.txn(
                    if: conditions, then: ChangeReceipt.adding(to: operations))
                guard !result.succeeded, isUnclear, let found = try await store.get(key),
                    found.value == value
                else { return result }
                return TxnResult(succeeded: true, revision: found.modRevision)
            } catch let error as StoreError {
                switch error {
                case .timedOut, .unavailable: isUnclear = true
                default: throw error
                }
                guard clock.now() < end, !Task.isCancelled else { throw error }
            }
            try await clock.sleep(Limits.writeRetry)
            try await requireWritable()
        }
    }
}

import StoreAPI

/// Records that a request has changed the store, for routes whose response is known only after
/// their writes. The receipt is part of each such write, and is deleted when the request's outcome
/// is known. It outlives the key's reservation, so a crash cannot make a change happen twice.
enum ChangeReceipt {
    /// Writes the receipt of the running request. Set by ``RepeatedRequests/once(_:_:)``.
    @TaskLocal static var current: StoreAPI.Operation?

    /// The largest write that gets a receipt. The rest of a Txn is left for the receipt, and for a
    /// transaction's journal, job and lock.
    static let operationsMax = StoreAPI.Limits.txnOperationsMax - 8

    /// Receipts are stored among the idempotency keys, and expire like them.
    static func key(of request: RequestKey, _ keys: StoreKeys) -> String {
        keys.request(request.hash + "-receipt")
    }

    static func adding(to operations: [StoreAPI.Operation]) -> [StoreAPI.Operation] {
        guard let current, !operations.isEmpty, operations.count <= operationsMax else {
            return operations
        }
        return operations + [current]
    }
}

public import GlusterModel

/// Work that a transaction left to a node that was down: the undo of a step, or a step after the
/// commit. It is stored at `txns/left/<peer>/<txn>-<step>`, in the same write as the journal's next
/// phase. That node's gd2-brickd does the work and removes the record.
public struct PendingCleanup: Hashable, Sendable, Codable {
    public var schema: Int
    public var transaction: TransactionID
    /// The step's index in its transaction.
    public var number: Int
    public var operation: TransactionRecord.Operation
    /// The locked object, and the coordinator's fence. Once the node has cleaned up, it refuses
    /// older fences, and steps with this one.
    public var lock: String
    public var fence: FencingToken
    /// See ``TransactionRecord/deletedIn``.
    public var deletedIn: Epoch?
    public var isUndo: Bool
    public var step: Step
    /// When the work was deferred, by the clock of the coordinator's node; nil if unknown.
    public var sinceMs: Int64?

    /// For step `number` of `record`. Nil if the transaction is still running, so that there is
    /// nothing to clean up.
    public init?(of record: TransactionRecord, step number: Int, sinceMs: Int64? = nil) {
        guard record.steps.indices.contains(number) else { return nil }
        switch record.phase {
        case .running: return nil
        case .undoing: isUndo = true
        case .committed: isUndo = false
        }
        schema = 1
        transaction = record.id
        self.number = number
        operation = record.operation
        lock = record.lock
        fence = record.fence
        deletedIn = record.deletedIn
        step = record.steps[number]
        self.sinceMs = sinceMs
    }

    public var peer: PeerID { step.peer }
    public var job: JobID { JobID(high: transaction.high, low: transaction.low) }

    /// The fence that the node records before it starts the cleanup.
    public var bound: FenceTable.Fence { .init(token: fence, isUndo: isUndo) }

    /// Whether the cleanup and `step` use the same directory. If so, the cleanup must run first, or
    /// `step` would mistake the leftover volume ID xattrs for the directory's original state.
    public func touches(_ step: Step) -> Bool {
        guard step.peer == peer else { return false }
        return self.step.arguments.bricks.contains { own in
            step.arguments.bricks.contains {
                $0.path.contains(own.path) || own.path.contains($0.path)
            }
        }
    }
}

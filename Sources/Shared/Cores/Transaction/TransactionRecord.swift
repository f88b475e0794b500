public import GlusterModel

/// The journal of one transaction, stored at `txns/<id>`. Its coordinator writes it while it holds
/// `lock`, and removes it at the end.
public struct TransactionRecord: Hashable, Sendable, Codable {
    public var schema: Int
    public var id: TransactionID
    /// The session (`sessions/<id>`) that runs it. When the session ends, another gd2-rest takes
    /// over.
    public var owner: IncarnationID
    /// The locked object: `volume/<name>`.
    public var lock: String
    /// The lock's epoch and create revision. A new owner replaces it. A record that was written in
    /// the same write as its lock has token 0 in the store; see ``locked(at:)``.
    public var fence: FencingToken
    /// For the deletion of a volume, the epoch in which it began. The fence has a later epoch if
    /// the journal was resumed from a restored store. Older versions drop this field.
    public var deletedIn: Epoch?
    public var operation: Operation
    public var steps: [Step]
    public var phase: Phase
    /// The generation of the volume that it writes; nil: none, or the first one of `createVolume`.
    /// See ``writtenGeneration``.
    public var generation: Int?

    /// What is being done, as users see it. A feature adds names of its own.
    public struct Operation: RawRepresentable, Hashable, Sendable, Codable {
        public let rawValue: String

        public init(rawValue: String) { self.rawValue = rawValue }

        public static let createVolume = Operation(rawValue: "create-volume")
        public static let deleteVolume = Operation(rawValue: "delete-volume")
        public static let replaceBrick = Operation(rawValue: "replace-brick")
        public static let moveBrick = Operation(rawValue: "move-brick")
        public static let resetBrick = Operation(rawValue: "reset-brick")
        public static let addBrick = Operation(rawValue: "add-brick")
        public static let attachVolume = Operation(rawValue: "attach-volume")
        public static let growVolume = Operation(rawValue: "grow-volume")
        public static let removeBrick = Operation(rawValue: "remove-brick")
    }

    /// `steps` may be in any order; they are stored sorted by stage.
    public init(
        id: TransactionID, owner: IncarnationID, lock: String, fence: FencingToken,
        operation: Operation, steps: [Step]
    ) {
        schema = 1
        self.id = id
        self.owner = owner
        self.lock = lock
        self.fence = fence
        self.operation = operation
        deletedIn = operation == .deleteVolume ? fence.epoch : nil
        self.steps = steps.enumerated()
            .sorted { ($0.element.order, $0.offset) < ($1.element.order, $1.offset) }
            .map(\.element)
        phase = .running(step: 0)
    }

    /// The record as read from the store, where `created` is its key's create revision. If it was
    /// written together with its lock, that is the lock's revision too.
    public func locked(at created: Int64) -> Self {
        guard fence.token == 0 else { return self }
        var record = self
        record.fence = FencingToken(epoch: fence.epoch, token: created)
        return record
    }

    public var job: JobID { JobID(high: id.high, low: id.low) }

    /// The generation of the volume that must be deleted on rollback.
    public var writtenGeneration: Int? {
        // Journals of the first version leave it out for a new volume.
        generation ?? (operation == .createVolume ? 1 : nil)
    }

    /// The steps that run together with `step`: its stage or, after the commit, all.
    public func group(of step: Int) -> Range<Int> {
        guard steps.indices.contains(step) else { return step..<step }
        let order = steps[step].order
        let start = steps[..<step].lastIndex { $0.order != order }.map { $0 + 1 } ?? 0
        let end = steps[step...].firstIndex { $0.order != order } ?? steps.count
        return start..<end
    }
}

extension Step {
    /// Equal for steps that run together.
    fileprivate var order: Int { isAfterCommit ? .max : stage }
}

/// A transaction's progress. The journal names a phase before its steps begin, so they may not have
/// run, or have run in part or completely.
public enum Phase: Hashable, Sendable {
    /// The stage that ends with `step` runs. Earlier ones are done.
    case running(step: Int)
    /// `step` and those before it are undone, the last one first.
    case undoing(step: Int, cause: Cause)
    /// The change is in the store. `step` and the following steps run now, and are never undone.
    case committed(step: Int)
}

extension Phase: Codable {
    private enum Key: String, CodingKey { case name, step, cause, reason }

    public init(from decoder: any Decoder) throws {
        let container = try decoder.container(keyedBy: Key.self)
        let step = try container.decode(Int.self, forKey: .step)
        switch try container.decode(String.self, forKey: .name) {
        case "running": self = .running(step: step)
        case "undoing":
            let text = try container.decode(String.self, forKey: .cause)
            // The first version writes no `reason`, and a later version may use another format.
            let reason = try? container.decodeIfPresent(Cause.self, forKey: .reason)
            self = .undoing(step: step, cause: reason ?? Cause(text: text))
        case "committed": self = .committed(step: step)
        case let name:
            throw DecodingError.dataCorruptedError(
                forKey: .name, in: container, debugDescription: "unknown phase \(name)")
        }
    }

    public func encode(to encoder: any Encoder) throws {
        var container = encoder.container(keyedBy: Key.self)
        switch self {
        case .running(let step):
            try container.encode("running", forKey: .name)
            try container.encode(step, forKey: .step)
        case .undoing(let step, let cause):
            try container.encode("undoing", forKey: .name)
            try container.encode(step, forKey: .step)
            try container.encode(cause.text, forKey: .cause)
            try container.encode(cause, forKey: .reason)
        case .committed(let step):
            try container.encode("committed", forKey: .name)
            try container.encode(step, forKey: .step)
        }
    }
}

/// The response to a change with `?dry-run=true`.
public struct DryRunInfo: Hashable, Sendable, Codable {
    /// What the request would change. Empty if nothing would change.
    public var changes: [PendingChange]
    /// Consequences of the change, and checks that a dry run cannot make.
    public var notes: [String]

    public init(changes: [PendingChange], notes: [String] = []) {
        self.changes = changes
        self.notes = notes
    }
}

/// One change that a request would make.
public struct PendingChange: Hashable, Sendable, Codable {
    /// The kind of a pending change. `add` adds a node to the cluster, and `recover` rebuilds the
    /// store on one node. `prepare` sets the volume ID on a brick directory, and `release` removes
    /// the brick's xattrs but keeps its files. `fence` declares that a node serves no clients until
    /// it has received the change. `cancel` rolls back a job or stops its wait.
    public enum Action: String, Hashable, Sendable, Codable, CaseIterable {
        case create, delete, start, stop, set, reset
        case add
        case recover
        case prepare
        case release
        case fence
        case cancel
    }

    /// The kind of change.
    public var action: Action
    /// The affected object, such as `volume/NAME`, `brick/PEER:/PATH`, `option/KEY` or `cluster`.
    /// `data/VOLUME` marks a loss of files that the request accepts.
    public var object: String
    /// The change, described in one sentence.
    public var text: String
    /// The current value, if there is one.
    public var from: String?
    /// The new value, if there is one.
    public var to: String?
    /// True if the object is lost permanently, such as an expired backup or a brick in the trash.
    public var lost: Bool?
    /// `follows`, `pauses` or `lost`. Present if the object is a dependent of what is changed.
    public var effect: String?

    public init(
        _ action: Action, _ object: String, _ text: String, from: String? = nil, to: String? = nil
    ) {
        self.action = action
        self.object = object
        self.text = text
        self.from = from
        self.to = to
    }
}

/// The query parameter that turns a change into a dry run.
public let dryRunParameter = "dry-run"

extension PendingChange {
    /// A loss of files that the request has accepted.
    public static func loss(in volume: String, _ text: String) -> PendingChange {
        PendingChange(.delete, "data/\(volume)", text)
    }

    /// The permanent loss of an object. Unlike a loss of files, it needs no flag in the request.
    public static func loss(of object: String, _ text: String) -> PendingChange {
        var change = PendingChange(.delete, object, text)
        change.lost = true
        return change
    }

    /// True only for a loss of a volume's files. ``DryRunInfo/losses`` has every kind of loss.
    public var isLoss: Bool { object.hasPrefix("data/") }
}

extension DryRunInfo {
    /// The changes that lose files or objects, which a user should confirm.
    public var losses: [PendingChange] { changes.filter { $0.isLoss || $0.lost == true } }

    /// Returns this plan, followed by the changes and notes of `other`.
    public func appending(_ other: DryRunInfo) -> DryRunInfo {
        DryRunInfo(changes: changes + other.changes, notes: notes + other.notes)
    }
}

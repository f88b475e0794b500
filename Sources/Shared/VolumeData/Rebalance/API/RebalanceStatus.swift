/// Optional body of `POST /v1/volumes/{volume}/rebalance/start`, as GD2 has it.
public struct RebalanceReq: Hashable, Sendable, Codable {
    /// Empty, `fix-layout` or `force`.
    public var option: String?

    public init(option: String? = nil) { self.option = option }
}

/// How far a rebalance is: GD2's answer to `GET /v1/volumes/{volume}/rebalance`. Not in GD2:
/// `command`, `state`, `bricks`, and the nodes' `name` and `message`.
public struct RebalanceStatus: Hashable, Sendable, Codable {
    public var volume: String
    public var id: String
    /// `start`, `fix-layout` or `force`.
    public var command: String
    /// Of all nodes together.
    public var state: String
    public var nodes: [RebalanceNode]
    /// `HOST:PATH` of the bricks that are being emptied; absent for a rebalance.
    public var bricks: [String]?

    public static let running = "in progress"
    public static let stopped = "stopped"
    public static let completed = "completed"
    /// Several consecutive runs have failed. The node keeps retrying.
    public static let failed = "failed"

    /// True if the task has completed or was stopped, so no more files will move.
    public var isOver: Bool { state == Self.completed || state == Self.stopped }

    public init(volume: String, id: String, command: String, nodes: [RebalanceNode]) {
        self.volume = volume
        self.id = id
        self.command = command
        self.nodes = nodes
        let states = Set(nodes.map(\.status))
        if states == [Self.completed] {
            state = Self.completed
        } else if states.contains(Self.failed) {
            state = Self.failed
        } else {
            let isStopped = states.isSubset(of: [Self.stopped, Self.completed])
            state = isStopped ? Self.stopped : Self.running
        }
    }

    enum CodingKeys: String, CodingKey {
        case volume, command, state, bricks
        case id = "rebalance-id"
        case nodes = "nodes-status"
    }
}

/// Numbers are texts, as in GD2.
public struct RebalanceNode: Hashable, Sendable, Codable {
    public var peerID: String
    public var name: String
    /// `in progress`, `stopped`, `completed`, `failed`, or `unknown` if the node reported none.
    public var status: String
    public var files = "0"
    public var size = "0"
    public var lookups = "0"
    public var skipped = "0"
    public var failures = "0"
    public var runSeconds = "0"
    public var leftSeconds = "0"
    /// Why the numbers are missing, or what is wrong.
    public var message: String?

    public static let unknown = "unknown"

    public init(peerID: String, name: String, status: String, message: String? = nil) {
        self.peerID = peerID
        self.name = name
        self.status = status
        self.message = message
    }

    enum CodingKeys: String, CodingKey {
        case name, status, size, skipped, message
        case peerID = "peerid"
        case files = "rebalanced-files"
        case lookups = "lookedup"
        case failures = "failed"
        case runSeconds = "run-time"
        case leftSeconds = "time-left"
    }
}

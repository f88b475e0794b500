/// A request to start a rebalance.
///
/// Follows GlusterD2.
public struct RebalanceReq: Hashable, Sendable, Codable {
    /// `fix-layout` moves no files, and `force` also moves files to bricks with less free space. If
    /// absent or empty, a normal rebalance runs.
    public var option: String?

    public init(option: String? = nil) { self.option = option }
}

/// The progress of a rebalance, or of migrating files off bricks that are being removed.
///
/// Follows GlusterD2, which has no `command`, `state`, `bricks` or `reset-by`.
public struct RebalanceStatus: Hashable, Sendable, Codable {
    /// Name of the volume.
    public var volume: String
    /// ID of the rebalance.
    public var id: String
    /// `start`, `fix-layout`, `force` or `remove-brick`.
    public var command: String
    /// Combined state of all nodes: `in progress`, `stopped`, `completed` or `failed`.
    public var state: String
    /// The progress on each node.
    public var nodes: [RebalanceNode]
    /// The bricks that are being emptied, as `HOST:/PATH`. Absent for a rebalance.
    public var bricks: [String]?
    /// `replace-brick` or `reset-brick` if that command has changed a brick since the rebalance
    /// ended. Present only if the request has `include-reset`.
    public var resetBy: String?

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
        case resetBy = "reset-by"
        case nodes = "nodes-status"
    }
}

/// The progress of a rebalance on one node. Numbers are decimal strings.
///
/// Follows GlusterD2, which has no `name` or `message`.
public struct RebalanceNode: Hashable, Sendable, Codable {
    /// Peer ID of the node.
    public var peerID: String
    /// Name of the node.
    public var name: String
    /// `in progress`, `stopped`, `completed`, `failed`, or `unknown` if the node did not report.
    public var status: String
    /// Number of files that were moved.
    public var files = "0"
    /// Number of bytes that were moved.
    public var size = "0"
    /// Number of files that were scanned.
    public var lookups = "0"
    /// Number of files that were skipped and stayed in place.
    public var skipped = "0"
    /// Number of files that failed to move.
    public var failures = "0"
    /// Elapsed time, in seconds.
    public var runSeconds = "0"
    /// Estimated remaining time, in seconds.
    public var leftSeconds = "0"
    /// Why the numbers are missing, or what went wrong.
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

/// Returns the warnings for a migration of a volume with these options.
package func migrationWarnings(for volume: String, options: [String: String]) -> [String] {
    guard options["features.shard"] == "on" else { return [] }
    return [
        "volume \(volume) is sharded, and GlusterFS can hang or corrupt writes while shards "
            + "migrate; unmount its clients until the rebalance has completed or the brick "
            + "removal is committed"
    ]
}

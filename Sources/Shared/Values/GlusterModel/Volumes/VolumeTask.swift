/// A one-time operation, such as a rebalance, for which each node of a volume runs a process.
public struct VolumeTask: Hashable, Sendable, Codable {
    /// Unique for each run.
    public var id: String
    /// The daemon-specific command.
    public var command: String
    public var startedMs: Int64
    /// One more than the highest brick index when the task started. Nodes that got their first
    /// brick later do not participate.
    public var indexEnd: Int
    public var isStopped: Bool
    /// Indices of the bricks that the task drains, or nil if there are none. These bricks receive
    /// no new files, and only their nodes participate.
    public var leaving: [Int]?
    /// `replace-brick` or `reset-brick` if that command has changed a brick since the task ended.
    public var resetBy: String?
    /// The store's epoch when the task started, or nil before schema 5. Nodes do not run
    /// one-time work from an earlier epoch.
    public var epoch: Epoch?

    public init(id: String, command: String, startedMs: Int64, for topology: Topology) {
        self.id = id
        self.command = command
        self.startedMs = startedMs
        indexEnd = (topology.bricks.map(\.index).max() ?? -1) + 1
        isStopped = false
    }

    /// The nodes that take part.
    public func peers(of topology: Topology) -> Set<PeerID> {
        let bricks = topology.bricks.filter { brick in
            leaving?.contains(brick.index) ?? (brick.index < indexEnd)
        }
        return Set(bricks.map(\.peer))
    }
}

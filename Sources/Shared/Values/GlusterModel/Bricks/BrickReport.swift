/// The status that a node reports for one of its bricks or daemons.
public struct BrickReport: Hashable, Sendable, Codable {
    public enum Phase: String, Sendable, Codable {
        case offline, starting, online, stopping
        /// Not restarted after repeated failures. `message` has the reason, and `start --force`
        /// retries.
        case failed
    }

    /// The brick's index in the volume; −1 for a daemon.
    public var index: Int
    /// The daemon's name. Nil for a brick, and for the self-heal daemon of gd2 0.1.0.
    public var daemon: String?
    public var path: String
    public var phase: Phase
    /// 0 when there is no process.
    public var pid: Int32
    /// TCP port; 0 when the brick is not online.
    public var port: Int
    public var failures: Int
    public var message: String
    /// Identifies the brick's file system on this node until the next boot. Empty if unknown.
    /// Volfiles need it for posix's `shared-brick-count`.
    public var device: String
    /// True while the brick runs in a different kind of process than the options specify.
    public var needsRestart: Bool?

    public init(
        index: Int, path: String, phase: Phase, pid: Int32 = 0, port: Int = 0, failures: Int = 0,
        message: String = "", device: String = "", daemon: String? = nil
    ) {
        self.daemon = daemon
        self.index = index
        self.path = path
        self.phase = phase
        self.pid = pid
        self.port = port
        self.failures = failures
        self.message = message
        self.device = device
    }
}

/// The status that a node reports for a volume, stored at `reported/<peer>/volumes/<volume>`. Only
/// that node's gd2-brickd writes it, and it removes the report when the volume is deleted.
public struct VolumeReport: Hashable, Sendable, Codable {
    public var schema: Int
    public var volume: VolumeID
    /// `/proc/sys/kernel/random/boot_id` of the boot in which it was written.
    public var bootID: String
    public var incarnation: IncarnationID
    /// The modification revision of the volume head that this report is based on.
    public var headRevision: Int64
    /// Whether the bricks are in the state that the head specifies (all online, or all offline).
    public var converged: Bool
    public var bricks: [BrickReport]
    /// The volume's generation in the store. Set only if the node has run a newer generation.
    public var outdatedGeneration: Int?

    public init(
        volume: VolumeID, bootID: String, incarnation: IncarnationID, headRevision: Int64,
        converged: Bool, bricks: [BrickReport]
    ) {
        schema = 1
        self.volume = volume
        self.bootID = bootID
        self.incarnation = incarnation
        self.headRevision = headRevision
        self.converged = converged
        self.bricks = bricks
    }
}

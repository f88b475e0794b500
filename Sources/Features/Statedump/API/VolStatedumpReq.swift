/// A request to write statedumps of a volume's processes.
///
/// Follows GlusterD2, which has no `options`.
public struct VolStatedumpReq: Hashable, Sendable, Codable {
    /// A process that accesses a volume through gfapi.
    public struct Client: Hashable, Sendable, Codable {
        /// Address of the client.
        public var host: String
        /// Process ID on the client.
        public var pid: Int

        /// Parses `ADDRESS:PID`.
        public init?(_ text: String) {
            guard let colon = text.lastIndex(of: ":"), let pid = Int(text[colon...].dropFirst())
            else { return nil }
            host = text[..<colon].filter { !"[]".contains($0) }
            self.pid = pid
        }
    }

    /// Dump the volume's bricks and daemons.
    public var bricks: Bool?
    /// Dump the quota daemon.
    public var quotad: Bool?
    /// A gfapi client to dump.
    public var client: Client?
    /// Sections to dump: `all` (default), `mem`, `iobuf`, `callpool`, `priv`, `fd`, `inode`,
    /// `history`, `inodectx` or `fdctx`.
    public var options: [String]?

    public init(bricks: Bool? = nil, options: [String]? = nil) {
        self.bricks = bricks
        self.options = options
    }
}

/// The statedump of one process.
///
/// GlusterD2's response is empty.
public struct StatedumpInfo: Hashable, Sendable, Codable {
    /// Name of the node that runs the process, or address of the client.
    public var node: String
    /// Path of a brick, type of a daemon such as `shd`, or process ID of a client.
    public var process: String
    /// Path of the dump file on that host. Absent if no file is known.
    public var path: String?
    /// Why there is no `path`.
    public var message: String?

    public init(node: String, process: String, path: String? = nil, message: String? = nil) {
        self.node = node
        self.process = process
        self.path = path
        self.message = message
    }
}

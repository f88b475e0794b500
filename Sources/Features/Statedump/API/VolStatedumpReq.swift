/// GD2's body of `POST /v1/volumes/{volume}/statedump`.
public struct VolStatedumpReq: Hashable, Sendable, Codable {
    public struct Client: Hashable, Sendable, Codable {
        public var host: String
        public var pid: Int

        /// From `ADDRESS:PID`.
        public init?(_ text: String) {
            guard let colon = text.lastIndex(of: ":"), let pid = Int(text[colon...].dropFirst())
            else { return nil }
            host = text[..<colon].filter { !"[]".contains($0) }
            self.pid = pid
        }
    }

    public var bricks: Bool?
    public var quotad: Bool?
    public var client: Client?
    /// What is dumped: `mem`, `inode`; nil: everything. Not in GD2.
    public var options: [String]?

    public init(bricks: Bool? = nil, options: [String]? = nil) {
        self.bricks = bricks
        self.options = options
    }
}

/// The state of one process. Not in GD2, whose answer is empty.
public struct StatedumpInfo: Hashable, Sendable, Codable {
    /// `h1`
    public var node: String
    /// `/disk1/b` of a brick, `shd` of a daemon.
    public var process: String
    /// The file, on that node.
    public var path: String?
    /// Why there is none.
    public var message: String?

    public init(node: String, process: String, path: String? = nil, message: String? = nil) {
        self.node = node
        self.process = process
        self.path = path
        self.message = message
    }
}

/// The cluster's op-version and the nodes and clients that limit it.
public struct OpVersionInfo: Hashable, Sendable, Codable {
    /// A node, or a host with clients of a volume.
    public struct Holder: Hashable, Sendable, Codable {
        /// Name of the node, or address of the client.
        public var name: String
        /// The volume that the client uses. Absent for a node.
        public var volume: String?
        /// The highest supported op-version. Absent if the node is unreachable.
        public var opVersion: Int?

        public init(name: String, volume: String? = nil, opVersion: Int?) {
            self.name = name
            self.volume = volume
            self.opVersion = opVersion
        }

        enum CodingKeys: String, CodingKey {
            case name, volume
            case opVersion = "op-version"
        }
    }

    /// The configured op-version, or else the highest that all nodes support. Absent if unknown.
    public var current: Int?
    /// The highest op-version that all nodes and clients support. Absent if unknown.
    public var possible: Int?
    /// Nodes and clients with their op-versions, lowest first.
    public var holders: [Holder]

    public init(set: Int?, holders: [Holder]) {
        self.holders = holders.sorted {
            ($0.opVersion ?? 0, $0.volume ?? "", $0.name) < (
                $1.opVersion ?? 0, $1.volume ?? "", $1.name
            )
        }
        current = set ?? holders.filter { $0.volume == nil }.compactMap(\.opVersion).min()
        possible = holders.compactMap(\.opVersion).min()
    }
}

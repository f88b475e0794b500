/// `GET /v1/cluster/op-version`. Not in GD2.
public struct OpVersionInfo: Hashable, Sendable, Codable {
    /// A node, or a host with clients of a volume.
    public struct Holder: Hashable, Sendable, Codable {
        /// A node's name, or a client's address.
        public var name: String
        /// Absent for a node.
        public var volume: String?
        /// The highest that it knows; absent if the node did not answer.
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

    /// What is set, or else the highest that all nodes know.
    public var current: Int?
    /// The highest that all holders know.
    public var possible: Int?
    /// The oldest first.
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

/// The schema version of the store, and the progress of an upgrade.
public struct SchemaInfo: Hashable, Sendable, Codable {
    /// The store's current schema version.
    public var version: Int
    /// The newest schema version that any node supports.
    public var newest: Int
    /// The programs on each node, and the schema versions that they support.
    public var nodes: [Node]
    /// Features of the responding node's gd2 that require a minimum schema version.
    public var features: [Feature]
    /// The programs that do not support `newest` yet, each with its node.
    public var waitingFor: [String]

    public init(
        version: Int, newest: Int, nodes: [Node], features: [Feature], waitingFor: [String]
    ) {
        self.version = version
        self.newest = newest
        self.nodes = nodes
        self.features = features
        self.waitingFor = waitingFor
    }

    enum CodingKeys: String, CodingKey {
        case version, newest, nodes, features
        case waitingFor = "waiting-for"
    }

    /// The gd2 programs on one node.
    public struct Node: Hashable, Sendable, Codable {
        /// Peer ID of the node.
        public var id: String
        /// Name of the node.
        public var name: String
        /// The last report of each program. Empty if the node has never reported.
        public var programs: [Program]

        public init(id: String, name: String, programs: [Program]) {
            self.id = id
            self.name = name
            self.programs = programs
        }
    }

    /// A gd2 program and the schema versions that it supports.
    public struct Program: Hashable, Sendable, Codable {
        /// Name of the program, such as `gd2-rest`.
        public var name: String
        /// Version of the program.
        public var version: String
        /// The oldest schema version that the program supports.
        public var lowest: Int
        /// The newest schema version that the program supports.
        public var newest: Int
        /// True if the program does not support the store's current schema, and so makes no
        /// changes.
        public var refused: Bool

        public init(name: String, version: String, lowest: Int, newest: Int, refused: Bool) {
            self.name = name
            self.version = version
            self.lowest = lowest
            self.newest = newest
            self.refused = refused
        }
    }

    /// A feature that requires a minimum schema version.
    public struct Feature: Hashable, Sendable, Codable {
        /// Name of the feature.
        public var name: String
        /// The schema version that the feature requires.
        public var schema: Int
        /// True if the store has reached that version, so the feature is available.
        public var isOpen: Bool

        public init(name: String, schema: Int, isOpen: Bool) {
            self.name = name
            self.schema = schema
            self.isOpen = isOpen
        }

        enum CodingKeys: String, CodingKey {
            case name, schema
            case isOpen = "open"
        }
    }
}

/// The builds that a node's programs last reported.
public struct NodeBuilds: Hashable, Sendable {
    public var name: String
    /// Keyed by program name; empty if the node has never reported.
    public var programs: [String: BuildReport]

    public init(name: String, programs: [String: BuildReport]) {
        self.name = name
        self.programs = programs
    }

    /// The newest schema that all of its programs read.
    public var newest: Int { programs.values.map(\.newest).min() ?? SchemaPlan.first }
    /// The oldest schema that all of its programs work in.
    public var lowest: Int { programs.values.map(\.lowest).max() ?? SchemaPlan.first }
}

/// Decides which schema the store may be written in. The version never decreases, because records
/// written in a newer schema remain in the store.
public enum SchemaPlan {
    /// The schema of a store whose builds do not report schemas.
    public static let first = 1
    /// The schema of the last builds that did not report one. They supported thin arbiters.
    public static let newestUnreported = 2

    /// Returns the schema to upgrade the store to, or nil to stay at `present`. A node that is down
    /// counts with its last report, since it will return with the same build.
    public static func next(present: Int, nodes: [NodeBuilds]) -> Int? {
        guard let newest = nodes.map(\.newest).min(), newest > present else { return nil }
        return newest
    }

    /// The programs that do not read `schema`, each with its node: `h2 (gd2-rest 0.1.0)`.
    public static func holders(of schema: Int, nodes: [NodeBuilds]) -> [String] {
        nodes.filter { $0.newest < schema }.sorted { $0.name < $1.name }.map { node in
            let old = node.programs.filter { $0.value.newest < schema }
                .sorted { $0.key < $1.key }.map { "\($0.key) \($0.value.version)" }
            return old.isEmpty
                ? "\(node.name) (unknown version)"
                : "\(node.name) (\(old.joined(separator: ", ")))"
        }
    }

    /// Returns a message that explains why `gate` is still closed, or nil if it is open.
    public static func refusal(
        _ gate: FeatureGate, present: Int, build: SuiteBuild, nodes: [NodeBuilds]
    ) -> String? {
        guard present < gate.schema || build.newest < gate.schema else { return nil }
        let reason =
            "\(gate.name) requires store schema \(gate.schema) (a newer configuration format)"
        guard build.newest >= gate.schema else {
            return
                "\(reason), but gd2 \(build.version) on this node "
                + "supports only schemas up to \(build.newest); upgrade this node"
        }
        let old = holders(of: gate.schema, nodes: nodes)
        guard !old.isEmpty else {
            return
                "\(reason), and the store is still being upgraded from schema \(present); try "
                + "again shortly"
        }
        return
            "\(reason), but the store must stay at schema \(present) until gd2 is upgraded "
            + "on \(old.joined(separator: ", ")). If a listed node is permanently lost, "
            + "remove it from the cluster. For details, run glustercli cluster version"
    }
}

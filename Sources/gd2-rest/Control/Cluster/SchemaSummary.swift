import GlusterModel
import RESTAPI
import StoreAPI
import StoreMirror
import StoreSchema

/// The store's schema version, and what is blocking an upgrade.
struct SchemaSummary {
    let view: MirrorView
    let state: ClusterState
    let build: SuiteBuild

    /// Nil if the mirror has no schema version.
    var info: SchemaInfo? {
        guard let keys = view.identity?.keys, let found = view.values[keys.schemaVersion],
            let stored = try? RecordCoding.decode(StoredSchemaVersion.self, from: found.value)
        else { return nil }
        let present = stored.version
        let peers = state.peers.values.sorted { ($0.name, $0.id) < ($1.name, $1.id) }
        var nodes: [NodeBuilds] = []
        var shown: [SchemaInfo.Node] = []
        for peer in peers {
            let programs = programs(of: peer.id, keys)
            let node = NodeBuilds(name: peer.name, programs: programs)
            nodes.append(node)
            shown.append(
                SchemaInfo.Node(
                    id: peer.id.description, name: peer.name,
                    programs: programs.sorted { $0.key < $1.key }.map { name, report in
                        .init(
                            name: name, version: report.version, lowest: report.lowest,
                            newest: report.newest,
                            refused: report.refusal(of: name, at: present) != nil)
                    }))
        }
        let newest = max(nodes.map(\.newest).max() ?? present, build.newest, present)
        return SchemaInfo(
            version: present, newest: newest, nodes: shown,
            features: build.gates.map { gate in
                .init(name: gate.name, schema: gate.schema, isOpen: present >= gate.schema)
            },
            waitingFor: newest > present ? SchemaPlan.holders(of: newest, nodes: nodes) : [])
    }

    private func programs(of peer: PeerID, _ keys: StoreKeys) -> [String: BuildReport] {
        let found = view.values[keys.builds(of: peer)]
        let stored = found.flatMap { try? RecordCoding.decode(StoredBuilds.self, from: $0.value) }
        return stored?.programs ?? [:]
    }

    static func warnings(_ info: SchemaInfo?) -> [String] {
        guard let info else { return [] }
        let refused = info.nodes.flatMap { node in
            node.programs.filter(\.refused).map { program in
                "\(program.name) \(program.version) on \(node.name) supports "
                    + BuildReport.schemas(program.lowest, program.newest)
                    + ", but the store uses schema \(info.version); \(program.name) "
                    + "cannot make changes until \(node.name) runs the same version as the "
                    + "other nodes"
            }
        }
        guard !info.waitingFor.isEmpty else { return refused }
        return refused + [
            "the store's data format cannot be upgraded "
                + "from schema \(info.version) to \(info.newest) "
                + "until you upgrade these programs or remove the nodes that run them: "
                + "\(info.waitingFor.joined(separator: "; "))"
        ]
    }
}

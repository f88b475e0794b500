import Feature
import GlusterModel
import GlusterdImportAPI

enum ImportCheckRoute {
    static let route = FeatureRoute.get("ImportCheck", "/v1/import/check") { _, core in
        let cluster = try await ClusterCheck(core)
        let found = await cluster.volumes(cluster.names)
        let nodes = cluster.nodes.nodes.map { node in
            var node = node
            node.waiting = cluster.peer(node.node)?.isUnderGlusterd == true
            return node
        }
        return ImportCheck(
            nodes: nodes, volumes: found.map(\.info),
            findings: cluster.nodes.findings + found.flatMap(\.findings))
    }
}

import Feature
import FeatureAPI
import GlusterModel
import RESTAPI

enum ImportCheckRoute {
    static let route = API.importCheck.read { _, core in
        let cluster = try await ClusterCheck(core)
        let found = await cluster.volumes(cluster.names)
        let nodes = cluster.nodes.nodes.map { node in
            var node = node
            node.waiting = cluster.peer(node.node)?.isUnderGlusterd == true
            return node
        }
        let ofHosts = try await HostCheck(cluster: cluster, volumes: found).findings()
        return ImportCheck(
            nodes: nodes, volumes: found.map(\.info),
            findings: cluster.nodes.findings + found.flatMap(\.findings) + ofHosts)
    }
}

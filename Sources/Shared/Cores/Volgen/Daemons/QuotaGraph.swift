public import Formats
import GlusterModel

extension GraphBuilder {
    /// quotad adds up what directories use on all bricks of their volumes.
    public static func quotad(_ graphs: [GraphBuilder]) throws(VolgenError) -> Volfile {
        var graphs = graphs
        for index in graphs.indices { try graphs[index].addQuotaVolume() }
        // Each volume's topmost xlator has the volume's name, which cannot contain a dot.
        let name = graphs.contains { $0.name == "quotad" } ? "quotad.top" : "quotad"
        var top = Xlator(name, "features/quotad", subvolumes: graphs.map(\.name))
        for graph in graphs { top["\(graph.name).volume-id"] = graph.name }
        guard graphs.count > 1, graphs[0].release.sizesInodesBySubgraph else {
            return joined(graphs, under: top)
        }
        // quotad uses its first subvolume's inodes for all volumes (GlusterFS quotad-helpers.c,
        // `get_quotad_aggregator_state`), so that subvolume must span them all. It must also be
        // reached last, because an xlator keeps the last number that it gets (graph.c,
        // `gluster_graph_set_params`). A sink passes on no requests or events.
        let all = Xlator("quotad.all", "debug/sink", subvolumes: top.subvolumes)
        let last = Xlator("quotad.last", "debug/sink", subvolumes: [all.name])
        top.subvolumes = [all.name] + top.subvolumes + [last.name]
        return Volfile(xlators: joined(graphs, under: all).xlators + [last, top])
    }
}

extension GraphBuilder {
    /// quotad finds a volume by the name of its topmost xlator.
    fileprivate mutating func addQuotaVolume() throws(VolgenError) {
        try addProtocolClients(Connection(hasCredentials: true, sendsGroups: false))
        let children = addReadAheadOfDirectories(over: try addClusters(), sharesLimit: false)
        addDistribute(over: children, named: name)
    }

    /// The graph of the crawl that marks one brick's files for quota.
    mutating func addQuotaCrawl(of brick: Brick) throws(VolgenError) {
        let connection = Connection(hasCredentials: true, sendsGroups: false, hasMap: false)
        add(try protocolClient(to: brick, connection))
    }
}

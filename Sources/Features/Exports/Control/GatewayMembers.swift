import Feature
import FeatureModel
import GD2Error
import GlusterModel

/// Removes from the gateways the nodes that were removed from the cluster by force.
enum GatewayMembers {
    static let reconciler = ControlReconciler.periodic(
        "gateway-nodes", summary: "Removes former nodes from the NFS and SMB gateways."
    ) { node, core in
        // Only these few nodes poll the store. No gateway works while all of them are down.
        guard let storage = try await core.sharedStorage(), !storage.bricks(of: node).isEmpty,
            try await !removed(from: ExportRecords(core), core).isEmpty
        else { return }
        try await ExportChange.apply(RouteCall(caller: "gd2-rest", parameters: [:]), core) {
            try await $0.dropRemovedNodes()
        }
    }

    static func removed(from records: ExportRecords, _ core: any VolumeCore) async throws(GD2Error)
        -> Set<PeerID>
    {
        let known = try await core.allPeers()
        var removed: Set<PeerID> = []
        for peer in Set(records.gateways.values.flatMap(\.peers)).subtracting(known)
        where try await core.hasLeft(peer) {
            removed.insert(peer)
        }
        return removed
    }
}

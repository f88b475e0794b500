import Feature
import FeatureAPI
import FeatureModel
import GD2Error
import GlusterModel

/// Updates the gateways when a node is replaced, or removed from the cluster by force.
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

    /// The IDs are equal for a new machine, which may have another interface or address.
    static func replace(_ old: PeerID, with new: PeerID, _ call: RouteCall, _ core: any VolumeCore)
        async throws
    {
        for gateway in try await ExportRecords.ifAny(core)?.gateways(on: old) ?? [] {
            var nodes: [String] = []
            for member in gateway.members {
                let id = "\(member.peer == old ? new : member.peer)"
                if !nodes.contains(id) { nodes.append(id) }
            }
            try core.requireAll(
                await core.perform(GatewayCalls.prepare, true, on: [new]),
                or: "cannot change gateway \(gateway.name)")
            try await ExportChange.apply(call, core) { change in
                try await change.editGateway("\(gateway.name)", GatewayEditReq(nodes: nodes))
                // The gateway's other nodes may be waiting for their own replacement.
                change.goal.needsAddress = false
            }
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

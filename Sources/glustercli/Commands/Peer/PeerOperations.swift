package import CLIClient
package import RESTAPI

/// Changes of the cluster's membership. Send them with `changeCluster`, which needs no quorum.
package enum PeerOperations {
    package static func add(
        _ hosts: [String], code: String? = nil, zone: String? = nil,
        metadata: [String: String] = [:]
    ) -> APIRequest<PeerInfo> {
        var body = PeerAddReq(addresses: hosts)
        (body.code, body.zone, body.metadata) = (code, zone, metadata)
        return API.addPeer(body: body)
    }

    package static func remove(_ peer: String, force: Bool) throws -> ChangeOperation<Void> {
        ChangeOperation(
            try API.deletePeer(peer).query("force", force ? "true" : nil),
            confirmingPlan: force
                ? "Force the removal of node \(peer) without contacting it? "
                    + "Continue only if the node will never come back."
                : "Remove node \(peer) from the cluster? Its copy of the cluster's "
                    + "configuration will be deleted.")
    }
}

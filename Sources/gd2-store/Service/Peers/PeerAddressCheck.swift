import GD2Error
import GRPCCore
import GlusterModel
import SwiftProtobuf

/// Rejects address changes that would make a node unreachable.
struct PeerAddressCheck: Sendable {
    let node: NodeParts
    let liveness: Liveness

    /// A node that is reachable now must respond at one of the new addresses. An unreachable node
    /// is not checked, because it may already have moved.
    func check(_ addresses: [String], of peer: Peer) async throws {
        guard peer.id == node.own || liveness.of(peer.id).isReachable else { return }
        var moved = peer
        moved.addresses = addresses
        let places = moved.nodeAddresses
        let causes = try await withThrowingTaskGroup(of: String?.self) { group in
            for place in places { group.addTask { try await self.failure(of: place, as: peer.id) } }
            var causes: [String] = []
            for try await cause in group {
                guard let cause else {
                    group.cancelAll()
                    return [String]()
                }
                causes.append(cause)
            }
            return causes
        }
        guard !causes.isEmpty else { return }
        throw GD2Error(
            .conflict,
            "\(peer.name) would become unreachable with the new addresses "
                + "(\(causes.sorted().joined(separator: "; "))); specify at least one working "
                + "address for the node")
    }

    /// Returns why `peer` is unreachable at `place`, or nil if it responds.
    private func failure(of place: HostPort, as peer: PeerID) async throws -> String? {
        let identity = node.state.identity
        let request = Gd2_Node_V1_ProbeRequest.with {
            $0.clusterID = identity.cluster.description
            $0.peerID = identity.peer.description
            $0.epoch = identity.epoch.number
            $0.run = node.claim.run
        }
        do {
            // The handshake fails if a different node has this address.
            return try await NodeConnections.call(
                place, NodeTLS.client(node.certificates, to: peer)
            ) {
                client in
                _ = try await Gd2_Node_V1_Node.Client(wrapping: client).probe(
                    request, options: NodeConnections.options(Limits.probe))
                return nil
            }
        } catch let error as RPCError {
            return "\(place): \(CallFailure.text(error))"
        }
    }
}

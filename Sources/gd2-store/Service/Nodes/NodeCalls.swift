import Certificates
import GRPCCore
import GlusterModel
import StoreAPI
import SwiftASN1
import SwiftProtobuf
import X509

/// Calls from this node to gd2-store on other nodes.
protocol NodeCalls: Sendable {
    func probe(
        _ peer: Peer, _ request: Gd2_Node_V1_ProbeRequest, within limit: Duration
    ) async throws -> Gd2_Node_V1_ProbeReply
    /// Returns when the stream ends, or `each` returns false.
    func heartbeats(
        of peer: Peer, _ request: Gd2_Node_V1_ProbeRequest,
        _ each: @escaping @Sendable (Gd2_Node_V1_ProbeReply) -> Bool) async throws
    func report(of peer: Peer, within limit: Duration) async throws -> NodeReport

    /// Returns the public key and URL of the member that will run on `peer`.
    func prepareMember(on peer: Peer) async throws -> (publicKey: String, url: String)
    func runMember(on peer: Peer, _ request: Gd2_Node_V1_RunMemberRequest) async throws
    func stopMember(_ member: UInt64, on peer: Peer) async throws
    func restartMember(on peer: Peer, trusting trusted: Set<String>) async throws
    /// Tells a peer that it was removed from the cluster.
    func leave(_ peer: Peer) async throws
    /// Returns a certificate (PEM) for this node's key.
    func sign(publicKey: String, by voter: Peer) async throws -> String

    /// The address of the current connection to `peer`.
    func address(of peer: PeerID) -> HostPort?
    /// Makes the next call try the peer's next address, if it has several.
    func failed(_ peer: PeerID)
    /// Closes the connections to all other peers.
    func keepOnly(_ peers: Set<PeerID>)
}

extension NodeCalls {
    /// Creates a key and has `voter` sign its certificate.
    func newCertificate(by voter: Peer) async throws -> KeyPair {
        let key = KeyPair.newKey()
        let publicKey = try key.publicKey.serializeAsPEM().pemString
        let certificate = try await sign(publicKey: publicKey, by: voter)
        return KeyPair(certificate: try Certificate(pemEncoded: certificate), key: key)
    }
}

extension NodeConnections: NodeCalls {
    func probe(
        _ peer: Peer, _ request: Gd2_Node_V1_ProbeRequest, within limit: Duration
    ) async throws -> Gd2_Node_V1_ProbeReply {
        try await node(peer).probe(request, options: Self.options(limit))
    }

    func heartbeats(
        of peer: Peer, _ request: Gd2_Node_V1_ProbeRequest,
        _ each: @escaping @Sendable (Gd2_Node_V1_ProbeReply) -> Bool
    ) async throws {
        let options = Self.options(Limits.probeEvery * Limits.heartbeatsPerStream)
        try await node(peer).pulse(request, options: options) { response in
            for try await heartbeat in response.messages where !each(heartbeat) { return }
        }
    }

    func report(of peer: Peer, within limit: Duration) async throws -> NodeReport {
        NodeReport(
            try await node(peer).report(.init(), options: Self.options(limit)))
    }

    func prepareMember(on peer: Peer) async throws -> (publicKey: String, url: String) {
        let reply = try await node(peer).prepareMember(
            .init(), options: Self.options(Limits.memberChange))
        return (reply.publicKey, reply.peerURL)
    }

    func runMember(on peer: Peer, _ request: Gd2_Node_V1_RunMemberRequest) async throws {
        _ = try await node(peer).runMember(request, options: Self.options(Limits.memberChange))
    }

    func stopMember(_ member: UInt64, on peer: Peer) async throws {
        _ = try await node(peer).stopMember(
            .with { $0.memberID = member }, options: Self.options(Limits.memberChange))
    }

    func restartMember(on peer: Peer, trusting trusted: Set<String>) async throws {
        _ = try await node(peer).restartMember(
            .with { $0.trusted = trusted.sorted() },
            options: Self.options(Limits.memberChange * 2))
    }

    func leave(_ peer: Peer) async throws {
        _ = try await node(peer).leave(.init(), options: Self.options(Limits.memberChange))
    }

    func sign(publicKey: String, by voter: Peer) async throws -> String {
        try await node(voter).renew(
            .with { $0.publicKey = publicKey }, options: Self.options(Limits.nodeCall)
        ).certificate
    }
}

import Certificates
import EventLoops
import FoundationEssentials
import GD2Error
import GRPCCore
import GRPCNIOTransportHTTP2Posix
import GlusterModel
import LocalGRPC
import Membership
import StoreAPI
import SwiftProtobuf
import Synchronization
import X509

/// Adds a node that has consented with a pairing code, a probe token or `open-join`.
extension PeerChanges {
    private static let invitationSeconds = UInt32(Limits.nodeCall.seconds * 6)

    /// Retries while the other node is busy or restarting, as it is just after a removal. With
    /// `old`, the node takes the place of that lost node (``Succession``).
    func add(
        _ text: String, code: String, metadata: [String: String], replacing old: PeerID? = nil,
        clock: ServiceClock = .system
    ) async throws -> PeerID {
        let began = clock.now()
        while true {
            do {
                return try await addOnce(text, code: code, metadata: metadata, replacing: old)
            } catch let error as GD2Error {
                // Another node is adding this one. The result depends on the new cluster.
                if node.joinLock.isJoining { throw JoinLock.busy }
                let reason = error.peerRefusal
                let isRetried = reason == .busy || reason == .unreachable || reason == .token
                let limit = reason == .busy ? Limits.addWhileBusy : Limits.doubt
                guard isRetried, clock.now() - began < limit
                else { throw error }
            }
            // The random delay breaks the tie between two nodes that invite each other.
            try await clock.sleep(.milliseconds(Int.random(in: Limits.addRetryMs)))
        }
    }

    /// Throws as `add` would. Returns the name of the node that would be added.
    func checkAdd(_ text: String, code: String, replacing old: PeerID? = nil) async throws -> String
    {
        let (address, pairing) = try await addable(text, code: code, replacing: old)
        _ = try tokens.authority()
        let response = try await checkInvite(address, pairing?.key, pairing?.authorityFingerprint)
        try await acceptance.check(response, replacing: old)
        return response.name
    }

    /// Sends the node an invitation key to join through this node. If this node cannot sign
    /// certificates, it sends a join token instead.
    private func addOnce(
        _ text: String, code: String, metadata: [String: String], replacing old: PeerID?
    ) async throws -> PeerID {
        if node.joinLock.hasJoined { throw JoinLock.busy }
        let (address, pairing) = try await addable(text, code: code, replacing: old)
        if let old {
            return try await addByToken(
                address, pairing, [Peer.shownHostKey: address.host], replacing: old)
        }
        var metadata = metadata
        if code.isEmpty, pairing != nil {
            metadata.merge(Peer.metadata(probedAs: address.host)) { given, _ in given }
        }
        guard node.certificates.nodeAuthority != nil, let own = node.peers.peer(node.own) else {
            return try await addByToken(address, pairing, metadata)
        }
        let key = KeyPair.newKey()
        let fingerprint = CertificateChain.fingerprint(of: key.publicKey)
        let secret = try JoinSecret(
            authorityFingerprint: CertificateChain.fingerprint(of: tokens.authority()), key: key,
            addresses: own.nodeAddresses.prefix(2).map(\.description))
        let seconds = TimeInterval(Self.invitationSeconds)
        acceptance.invitations.add(fingerprint, until: Date().addingTimeInterval(seconds))
        defer { acceptance.invitations.end(fingerprint) }
        return try await invite(address, pairing, secret.text, metadata)
    }

    private func addByToken(
        _ address: HostPort, _ pairing: JoinSecret?, _ metadata: [String: String],
        replacing old: PeerID? = nil
    ) async throws -> PeerID {
        let (token, secret) = try await tokens.create(
            seconds: Self.invitationSeconds, uses: 1, replacing: old)
        do {
            return try await invite(address, pairing, secret, metadata)
        } catch {
            try? await tokens.revoke(token.id)
            throw error
        }
    }

    // MARK: Consent

    /// `pairing` is nil with `open-join`.
    private func addable(
        _ text: String, code: String, replacing old: PeerID?
    ) async throws -> (address: HostPort, pairing: JoinSecret?) {
        guard let address = HostPort(text, defaultPort: 24_008) else {
            throw GD2Error(.invalid, "invalid address \"\(text)\": expected HOST or HOST:PORT")
        }
        var known = node.peers.peers.values.first {
            $0.id != old && ($0.name == address.host || $0.addresses.contains(address.host))
        }
        if known == nil, code.isEmpty { known = await member(at: address) }
        if let known {
            throw GD2Error(
                .conflict, "\(text) is already in this cluster as node \(known.name)",
                because: .member, fields: ["peer-id": "\(known.id)"])
        }
        guard code.isEmpty else { return (address, try JoinSecret(code)) }
        if let token = try node.probeToken.read() {
            return (address, try await provenPairing(address, token))
        }
        guard node.configuration.openJoin else {
            throw GD2Error(
                .notAllowed,
                "cannot add \(text) without a pairing code or probe token (a shared secret for "
                    + "adding nodes). To get a code, run glustercli peer pair on that node. To "
                    + "use a probe token, generate a secret with openssl rand -hex 32 and save "
                    + "it in \(node.probeToken.path) on both nodes "
                    + "(owner root:gd2-store, mode 640)"
            )
        }
        return (address, nil)
    }

    /// Returns the node of this cluster that responds at `address`, identified by its certificate.
    /// gd2-rest cannot match a second name to a node, because it has no access to DNS.
    private func member(at address: HostPort) async -> Peer? {
        let presented = PresentedName()
        let security = NodeTLS.client(node.certificates) { name in
            presented.value.withLock { $0 = name }
            return true
        }
        // Only a response proves that the server has the certificate's key.
        let report: Gd2_Store_V1_NodeReport? = try? await NodeConnections.call(address, security) {
            client in
            try await Gd2_Node_V1_Node.Client(wrapping: client).report(
                Gd2_Node_V1_ReportRequest(),
                options: LocalClient.options(timeout: Limits.patientProbe, wait: false))
        }
        let name = presented.value.withLock { $0 }
        guard report != nil, let id = PeerID(name) else { return nil }
        return node.peers.peer(id)
    }

    /// Returns the equivalent of the node's pairing code, once the node has proven that it has
    /// `token`. With `open-join`, returns nil if there is no proof.
    private func provenPairing(
        _ address: HostPort, _ token: ProbeToken
    ) async throws -> JoinSecret? {
        let mismatch = GD2Error(
            .notAllowed,
            "cannot add \(address.host): it does not have this node's probe token (the "
                + "shared secret for adding nodes); copy \(node.probeToken.path) to that node "
                + "(owner root:gd2-store, mode 640). If the error persists, see journalctl -u "
                + "gd2-store on that node",
            because: .token)
        let seen = SeenAuthorities()
        let response: Gd2_Node_V1_JoinRequest
        do {
            response = try await checkInvite(address, token.key, nil, seen: seen)
        } catch let error as GD2Error where error.peerRefusal == .unreachable && seen.isWanted {
            throw mismatch
        }
        guard let authority = token.authority(provenBy: response.metadata) else {
            if node.configuration.openJoin { return nil }
            throw mismatch
        }
        return try JoinSecret(authorityFingerprint: authority, key: token.key, addresses: [])
    }

    // MARK: Calls

    private func checkInvite(
        _ address: HostPort, _ key: Certificate.PrivateKey?, _ authority: String?,
        seen: SeenAuthorities? = nil
    ) async throws -> Gd2_Node_V1_JoinRequest {
        try await call(address, key, authority, seen: seen) { node in
            try await node.checkInvite(
                .init(), options: NodeConnections.options(Limits.nodeCall))
        }
    }

    private func invite(
        _ address: HostPort, _ pairing: JoinSecret?, _ token: String, _ metadata: [String: String]
    ) async throws -> PeerID {
        let reply = try await call(address, pairing?.key, pairing?.authorityFingerprint) { node in
            try await node.invite(
                .with {
                    $0.token = token
                    $0.metadata = metadata
                }, options: NodeConnections.options(Limits.nodeCall * 2))
        }
        guard let peer = PeerID(reply.peerID) else {
            throw GD2Error(.internal, "\(address) did not return a valid peer ID")
        }
        return peer
    }

    /// Calls a node that has not joined a cluster. Trusts any server if no CA is given.
    private func call<Reply: Sendable>(
        _ address: HostPort, _ key: Certificate.PrivateKey?, _ authority: String?,
        seen: SeenAuthorities? = nil,
        _ body:
            @Sendable @escaping (
                Gd2_Node_V1_Node.Client<HTTP2ClientTransport.Posix>
            ) async throws -> Reply
    ) async throws -> Reply {
        let pair = try KeyPair.selfSigned(key ?? KeyPair.newKey(), named: "pairing", now: Date())
        let security = try NodeTLS.client(showing: pair, trusting: authority, seen: seen)
        do {
            return try await NodeConnections.call(address, security) { client in
                try await body(Gd2_Node_V1_Node.Client(wrapping: client))
            }
        } catch let error as RPCError {
            throw failure(error, of: address)
        }
    }

    private func failure(_ error: RPCError, of address: HostPort) -> GD2Error {
        let known = GD2Error(error, from: "\(address)")
        // The node has just been removed from this cluster, or has just joined it.
        if known.fields["cluster"] == node.state.identity.cluster.description {
            return GD2Error(known.code, known.message, because: .busy)
        }
        // The server may be unauthenticated, so it must not be able to impersonate a member.
        if known.peerRefusal == .member { return GD2Error(known.code, known.message) }
        let isConnectionFailure = [ErrorCode.unavailable, .timedOut, .internal].contains(known.code)
        guard isConnectionFailure, known.peerRefusal == nil else { return known }
        return GD2Error(
            .unavailable,
            "cannot connect to \(address) (\(error.message)); check that the address is correct, "
                + "gd2-store is running on that node, TCP port \(address.port) is open, "
                + "and the pairing code has not expired",
            because: .unreachable)
    }
}

/// The name in the certificate that a server presented.
private final class PresentedName: Sendable {
    let value = Mutex("")
}

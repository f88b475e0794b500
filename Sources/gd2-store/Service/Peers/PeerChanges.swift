import Certificates
import FoundationEssentials
import GD2Error
import GRPCCore
import GRPCNIOTransportHTTP2Posix
import GlusterModel
import LocalGRPC
import Membership
import StoreAPI
import SwiftProtobuf
import X509

/// Adds, edits and removes nodes.
struct PeerChanges: Sendable {
    let node: NodeParts
    let store: any KeyValueStore
    let acceptance: JoinAcceptance
    let tokens: JoinTokens
    let liveness: Liveness
    let observer: MemberObserver
    let holders: KeyHolders

    private var keys: StoreKeys { node.state.keys }

    // MARK: Add

    private static let invitationSeconds = UInt32(Limits.nodeCall.seconds * 6)

    /// Sends a node that has a pairing code an invitation key to join through this node. If this
    /// node cannot sign certificates, it sends a join token instead.
    func add(
        _ text: String, code: String, metadata: [String: String]
    ) async throws -> PeerID {
        let (address, pairing) = try addable(text, code: code)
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
        _ address: HostPort, _ pairing: JoinSecret?, _ metadata: [String: String]
    ) async throws -> PeerID {
        let (token, secret) = try await tokens.create(
            seconds: Self.invitationSeconds, uses: 1)
        do {
            return try await invite(address, pairing, secret, metadata)
        } catch {
            try? await tokens.revoke(token.id)
            throw error
        }
    }

    /// Throws as ``add(_:code:metadata:)`` would. Returns the name of the node that would be added.
    func checkAdd(_ text: String, code: String) async throws -> String {
        let (address, pairing) = try addable(text, code: code)
        _ = try tokens.authority()
        let response = try await asking(address, pairing) { node in
            try await node.checkInvite(
                .init(), options: NodeConnections.options(Limits.nodeCall))
        }
        try await acceptance.check(response)
        return response.name
    }

    private func addable(
        _ text: String, code: String
    ) throws -> (address: HostPort, pairing: JoinSecret?) {
        guard let address = HostPort(text, defaultPort: 24_008) else {
            throw GD2Error(.invalid, "invalid address \"\(text)\": expected HOST or HOST:PORT")
        }
        let known = node.peers.peers.values.first {
            $0.name == address.host || $0.addresses.contains(address.host)
        }
        if let known {
            throw GD2Error(.conflict, "\(text) is already in this cluster as node \(known.name)")
        }
        guard !code.isEmpty || node.configuration.openJoin else {
            throw GD2Error(
                .notAllowed,
                "cannot add \(text) without a pairing code; run `glustercli peer pair` on that "
                    + "node to get one, or create a token here (`glustercli peer token create`) "
                    + "and run `glustercli peer join` on that node"
            )
        }
        return (address, code.isEmpty ? nil : try JoinSecret(code))
    }

    private func invite(
        _ address: HostPort, _ pairing: JoinSecret?, _ token: String, _ metadata: [String: String]
    ) async throws -> PeerID {
        let reply = try await asking(address, pairing) { node in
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

    /// Calls a node that has not joined a cluster, using its pairing code or `open-join`.
    private func asking<Reply: Sendable>(
        _ address: HostPort, _ pairing: JoinSecret?,
        _ call:
            @Sendable @escaping (
                Gd2_Node_V1_Node.Client<HTTP2ClientTransport.Posix>
            ) async throws -> Reply
    ) async throws -> Reply {
        let key = pairing?.key ?? KeyPair.newKey()
        let pair = try KeyPair.selfSigned(key, named: "pairing", now: Date())
        let security = try NodeTLS.client(
            showing: pair, trusting: pairing?.authorityFingerprint)
        do {
            return try await NodeConnections.call(address, security) { client in
                try await call(Gd2_Node_V1_Node.Client(wrapping: client))
            }
        } catch let error as RPCError {
            let known = GD2Error(error, from: "\(address)")
            guard [.unavailable, .timedOut, .internal].contains(known.code) else { throw known }
            throw GD2Error(
                .unavailable,
                "could not connect to host. Make sure host address is valid, gd2-store is running "
                    + "on \(address), TCP port \(address.port) is open, and the pairing code is "
                    + "current (\(error.message))"
            )
        }
    }

    // MARK: Edit

    func edit(
        _ peer: PeerID, name: String, addresses: [String], metadata: [String: String],
        removed: [String]
    ) async throws {
        if let invalid = addresses.first(where: { HostAddress($0) == nil }) {
            throw GD2Error(
                .invalid, "invalid address \(invalid.debugDescription): \(HostAddress.expected)")
        }
        guard name.isEmpty || Peer.isValid(name: name) else {
            throw GD2Error(.invalid, "invalid name \(name.debugDescription): \(Peer.expectedName)")
        }
        if !addresses.isEmpty, let known = node.peers.peer(peer) {
            try await PeerAddressCheck(node: node, liveness: liveness).check(
                addresses, of: known)
        }
        for _ in 0..<5 {
            guard let found = try await store.get(keys.peer(peer)) else {
                throw GD2Error(.notFound, "node \(peer) does not exist")
            }
            var record = try RecordCoding.decode(Peer.self, from: found.value)
            let other = node.peers.peers.values.first { other in
                other.id != peer
                    && (other.name == name || !Set(other.addresses).isDisjoint(with: addresses))
            }
            if let other {
                throw GD2Error(
                    .conflict, "the name or address is already used by node \(other.name)")
            }
            if !name.isEmpty { record.name = name }
            if !addresses.isEmpty {
                let ports = record.clientAddresses.compactMap { $0.split(separator: ":").last }
                record.addresses = addresses
                record.clientAddresses = addresses.map { "\($0):\(ports.first ?? "24007")" }
                // Keeps the node from overwriting these addresses.
                record.hasSetAddresses = true
            }
            if !name.isEmpty { record.metadata["_name"] = "set" }
            record.metadata.merge(metadata) { _, new in new }
            for key in removed { record.metadata[key] = nil }
            let result = try await store.txn(
                if: [.modRevision(key: keys.peer(peer), equals: found.modRevision)],
                then: [
                    .put(
                        key: keys.peer(peer),
                        value: RecordCoding.encode(record, updating: found.value))
                ])
            if result.succeeded { return }
        }
        throw GD2Error(.conflict, "node \(peer) is being modified by another request; try again")
    }

    // MARK: Remove

    /// Marks a node as leaving and waits until the leader has removed it.
    func remove(_ peer: PeerID, force: Bool, isDryRun: Bool) async throws -> String {
        guard let known = node.peers.peer(peer) else {
            throw GD2Error(.notFound, "node \(peer) does not exist; see glustercli peer list")
        }
        guard node.peers.peers.count > 1 else {
            throw GD2Error(
                .conflict, "cannot remove \(known.name): it is the only node in the cluster")
        }
        let began = ContinuousClock.now
        while let refusal = refusal(removing: known, force: force) {
            let isInDoubt = isInDoubt(peer) && ContinuousClock.now - began < Limits.doubt
            guard isInDoubt else { throw refusal }
            try await Task.sleep(for: .milliseconds(200))
        }
        let fate = try keysText(of: peer, isDryRun: isDryRun)
        if isDryRun { return "\(known.name) would be removed from the cluster\(fate)" }
        let revision = try await store.txn(
            if: [],
            then: [
                .put(
                    key: keys.leavingPeer(peer),
                    value: RecordCoding.encode(StoredLeaving(force: force)))
            ]
        ).revision
        try await node.peers.wait(for: revision)
        // A node that removes itself restarts, so it cannot report completion.
        if peer == node.own { return "\(known.name) is leaving the cluster\(fate)" }
        try await waitUntilGone(known)
        return "\(known.name) was removed from the cluster\(fate)"
    }

    /// Describes what happens to the CA keys that the node held.
    private func keysText(of peer: PeerID, isDryRun: Bool) throws -> String {
        guard !node.state.isExternal else {
            guard node.peers.isMember(peer) else { return "" }
            return
                "; the node held the CA key that secures TCP port 24008. That CA cannot be "
                + "rotated with an external etcd, so keep the node's disk secure"
        }
        guard try !holders.had(by: peer).isEmpty else { return "" }
        return "; it held the cluster's CA keys, so the CAs "
            + "\(isDryRun ? "would be" : "will be") rotated automatically"
    }

    private func refusal(removing peer: Peer, force: Bool) -> GD2Error? {
        let seen = liveness.of(peer.id)
        guard peer.id == node.own || seen.isReachable || force else {
            return GD2Error(
                .unavailable,
                "cannot remove \(peer.name): it is unreachable (\(seen.message)); start the node, "
                    + "or use --force if it is permanently gone"
            )
        }
        return quorumRefusal(removing: peer, force: force).map { GD2Error(.conflict, $0) }
    }

    /// Whether a refusal may be transient. If the node was seen moments ago, the cause may be a
    /// lost probe, a busy node or a restarting etcd.
    private func isInDoubt(_ peer: PeerID) -> Bool {
        var unreachable = node.peers.members.members
            .filter { !liveness.isServing($0.peer, $0.id) }.map(\.peer)
        if !liveness.of(peer).isReachable { unreachable.append(peer) }
        return unreachable.contains { peer in
            liveness.of(peer).lastSeen.map { ContinuousClock.now - $0 < Limits.doubt } ?? false
        }
    }

    private func quorumRefusal(removing peer: Peer, force: Bool) -> String? {
        guard node.state.isExternal else {
            return MembershipPlan.refusal(
                removing: peer.id, members: observer.stored, candidates: observer.candidates,
                force: force)
        }
        let direct = node.peers.members.members.map(\.peer)
        guard direct == [peer.id] else { return nil }
        return
            "cannot remove \(peer.name): it is the only node that connects to the external etcd; "
            + "set etcd-endpoints on another node first"
    }

    private func waitUntilGone(_ peer: Peer) async throws {
        let end = ContinuousClock.now + Limits.removal
        while ContinuousClock.now < end {
            if !node.peers.knows(peer.id) { return }
            try await Task.sleep(for: .milliseconds(100))
        }
        throw GD2Error(
            .timedOut,
            "timed out waiting for \(peer.name) to leave; the removal continues in the background "
                + "(see glustercli cluster members)"
        )
    }
}

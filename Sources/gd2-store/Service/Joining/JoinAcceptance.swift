import Certificates
import FoundationEssentials
import GD2Error
import GlusterModel
import Logging
import Membership
import StoreAPI
import StoreSchema
import SwiftASN1
import SwiftProtobuf
import X509

/// Accepts join requests from other nodes.
struct JoinAcceptance: Sendable {
    let node: NodeParts
    let store: any KeyValueStore
    let invitations: Invitations

    private var keys: StoreKeys { node.state.keys }

    func accept(
        _ request: Gd2_Node_V1_JoinRequest, from caller: NodeCaller?
    ) async throws -> Gd2_Node_V1_JoinReply {
        try await node.joinLock.admitting { try await admit(request, from: caller) }
    }

    private func admit(
        _ request: Gd2_Node_V1_JoinRequest, from caller: NodeCaller?
    ) async throws -> Gd2_Node_V1_JoinReply {
        guard case .invited(let key) = caller else { return try await add(request, from: caller) }
        let reply = try await invitations.use(key, now: Date()) {
            try await add(request, from: caller)
        }
        guard let reply else {
            throw GD2Error(
                .notAllowed,
                "the invitation to join the cluster has expired or was already used; run "
                    + "glustercli peer add again")
        }
        return reply
    }

    private func add(
        _ request: Gd2_Node_V1_JoinRequest, from caller: NodeCaller?
    ) async throws -> Gd2_Node_V1_JoinReply {
        let peer = try peer(of: request)
        for _ in 0..<Limits.joinTries {
            let terms = try await terms(for: request, peer, from: caller)
            let certificate = try certificate(
                for: terms.record.id, publicKey: request.publicKey,
                hosts: Installation.hosts(terms.record.installation) + request.addresses)
            if try await add(request, terms) {
                return try reply(to: terms.record.id, certificate, terms.rotation)
            }
            if try await store.get(keys.peer(peer)) != nil { break }
        }
        throw GD2Error(
            .conflict,
            "cannot add node \(peer): it is already in this cluster, or other nodes are joining "
                + "at the same time; check glustercli peer list, "
                + "and try again if the node is not listed"
        )
    }

    /// Throws as ``accept(_:from:)`` would.
    func check(
        _ request: Gd2_Node_V1_JoinRequest, from caller: NodeCaller? = nil,
        replacing old: PeerID? = nil
    ) async throws {
        _ = try await terms(for: request, peer(of: request), from: caller, replacing: old)
    }

    private func reply(
        to peer: PeerID, _ certificate: String, _ rotation: KnownRotation?
    ) throws -> Gd2_Node_V1_JoinReply {
        let voters = [node.own] + node.peers.otherVoters.filter { $0 != peer }
        return try .with {
            $0.clusterID = node.state.identity.cluster.description
            $0.epoch = node.state.identity.epoch.number
            $0.certificate = certificate
            $0.authorities = try authorities(rotation)
            $0.externalStore = node.state.identity.externalEtcd ?? ""
            $0.voters = voters.compactMap { node.peers.peer($0) }.map { voter in
                .with {
                    $0.peerID = voter.id.description
                    $0.addresses = voter.nodeAddresses.map(\.description)
                }
            }
        }
    }

    // MARK: Preconditions

    /// The store state that a join depends on. The transaction that adds the node checks that none
    /// of it has changed, and consumes one use of the token.
    private struct Terms {
        var record: Peer
        var rotation: KnownRotation?
        var unchanged: [Compare]
        var operations: [StoreAPI.Operation]

        mutating func compare(_ found: KeyValue?, at key: String) {
            unchanged.append(
                found.map { .modRevision(key: key, equals: $0.modRevision) }
                    ?? .createRevision(key: key, equals: 0))
        }
    }

    /// Validates the request before anything is written.
    private func peer(of request: Gd2_Node_V1_JoinRequest) throws -> PeerID {
        guard let peer = PeerID(request.peerID) else {
            throw GD2Error(.invalid, "the joining node has no peer ID")
        }
        // Another node that runs the cluster's version may still accept the join.
        if let refusal = node.schema.refusal { throw GD2Error(.unavailable, refusal) }
        try checkEtcd(request)
        _ = try Self.record(of: peer, request)
        return peer
    }

    /// Returns the record of a joining node. Older versions do not validate their own settings.
    static func record(of peer: PeerID, _ request: Gd2_Node_V1_JoinRequest) throws -> Peer {
        var record = Peer(
            id: peer, name: request.name, addresses: request.addresses,
            clientAddresses: request.clientAddresses)
        record.nodePort = request.nodePort == 0 ? nil : Int(request.nodePort)
        record.metadata = request.metadata
        record.removeInvalidValues()
        guard let invalid = record.invalidValues.first else { return record }
        throw GD2Error(
            .invalid,
            "cannot add \(record.name): invalid \(invalid); correct gd2-store.toml on that node "
                + "(addresses must be IP addresses or host names, without a port or prefix length)")
    }

    private func terms(
        for request: Gd2_Node_V1_JoinRequest, _ peer: PeerID, from caller: NodeCaller?,
        replacing old: PeerID? = nil
    ) async throws -> Terms {
        if node.certificates.nodeAuthority == nil {
            throw GD2Error(
                .unavailable,
                "the cluster node that received the join request does not have the CA key, "
                    + "so it cannot add nodes; "
                    + "join through a node that glustercli cluster members lists as leader or voter"
            )
        }
        async let authorities = store.get(keys.authorities)
        async let version = store.get(keys.schemaVersion)
        let token = try await token(of: caller)
        let stored = try token?.found.map {
            try RecordCoding.decode(StoredToken.self, from: $0.value)
        }
        let replaced = old ?? stored?.replaces
        let others = node.peers.peers.values.filter { $0.id != replaced }
        if let conflict = Self.conflict(peer, request.name, request.addresses, among: others) {
            throw conflict
        }
        var terms = Terms(
            record: try Self.record(of: peer, request), rotation: nil,
            unchanged: [.createRevision(key: keys.peer(peer), equals: 0)], operations: [])
        if let replaced {
            let succession = try await Succession(of: replaced, node, store)
            let rotating: [Certificate] = try rotation(await authorities)?.bothNode ?? []
            let roots = try node.certificates.nodeRoots() + rotating
            terms.record = succession.record(on: terms.record, roots: roots)
            (terms.unchanged, terms.operations) = (succession.unchanged, succession.operations)
        }
        let schema = try schema(await version, for: request)
        terms.rotation = try rotation(await authorities)
        terms.compare(try await authorities, at: keys.authorities)
        terms.compare(schema, at: keys.schemaVersion)
        // Rewriting the key forces a concurrent schema upgrade to check the nodes again.
        terms.operations.append(.put(key: keys.schemaVersion, value: schema.value))
        if let token {
            terms.compare(token.found, at: token.key)
            terms.operations.append(try Self.use(token.found, at: token.key))
        }
        return terms
    }

    private func token(
        of caller: NodeCaller?
    ) async throws -> (key: String, found: KeyValue?)? {
        guard case .token(let fingerprint) = caller else { return nil }
        let key = keys.token(fingerprint)
        return (key, try await store.get(key))
    }

    /// Returns the rotation state, which decides the CAs that a new node must trust and be signed
    /// by. A rotation advances when all known nodes are ready, so a node that joins between two
    /// phases must be ready from the start.
    private func rotation(_ found: KeyValue?) throws -> KnownRotation? {
        guard let found else { return nil }
        let known = try KnownRotation(
            RecordCoding.decode(StoredCARotation.self, from: found.value))
        guard
            known.phase == .trusting
                || node.certificates.nodeAuthority?.certificate == known.new.node
        else {
            throw GD2Error(
                .unavailable,
                "a CA rotation is in progress, and the node handling the join "
                    + "does not have the new CA key; try again in a few seconds "
                    + "(see glustercli cluster ca show)"
            )
        }
        return known
    }

    /// Returns false if a precondition has changed.
    private func add(
        _ request: Gd2_Node_V1_JoinRequest, _ terms: Terms
    ) async throws -> Bool {
        let (record, peer) = (terms.record, terms.record.id)
        let builds = StoredBuilds(programs: builds(of: request))
        let result = try await store.txn(
            if: terms.unchanged,
            then: terms.operations + [
                .put(key: keys.builds(of: peer), value: RecordCoding.encode(builds)),
                .put(key: keys.peer(peer), value: RecordCoding.encode(record)),
                .delete(key: keys.removedPeer(peer)), .delete(key: keys.leavingPeer(peer)),
            ] + node.eventOperations(.peerAdded, peer, name: request.name))
        guard result.succeeded else { return false }
        node.log.notice(
            "node joined", metadata: ["peer": "\(request.name)", "peer.id": "\(peer)"])
        return true
    }

    /// Returns an error if the ID, the name or an address conflicts with one of `peers`.
    static func conflict(
        _ peer: PeerID, _ name: String, _ addresses: [String], among peers: [Peer]
    ) -> GD2Error? {
        let rejoin =
            "stop gd2-store and gd2-etcd on the joining node and delete everything in gd2-store's "
            + "state directory there (/var/lib/gd2/store by default), including identity.json and "
            + "any store snapshots. Then start both services and join again"
        if let known = peers.first(where: { $0.id == peer }) {
            // Either the response to an earlier join was lost, or the node is a clone.
            return GD2Error(
                .conflict,
                known.name == name
                    ? "\(name) (peer ID \(peer)) is already in this cluster. If an earlier join "
                        + "was interrupted, remove the node (glustercli peer remove \(name) "
                        + "--force) and join again. If the joining node is a clone of \(name), "
                        + "\(rejoin)"
                    : "\(name) has the same peer ID as \(known.name) (\(peer)), "
                        + "probably because the machine was cloned; "
                        + rejoin)
        }
        let taken = peers.first { other in
            other.name == name || other.addresses.contains(where: addresses.contains)
        }
        return taken.map { taken in
            GD2Error(
                .conflict,
                "\(name) has the same name or address as node \(taken.name); use a unique name "
                    + "and address, or replace the old node (glustercli peer replace \(taken.name) "
                    + "\(name) --code CODE, with the code from glustercli peer pair)"
            )
        }
    }

    /// Returns the store's schema version record. Throws if the joining node cannot read that
    /// schema.
    private func schema(
        _ found: KeyValue?, for request: Gd2_Node_V1_JoinRequest
    ) throws -> KeyValue {
        guard let found else {
            throw GD2Error(
                .unavailable,
                "the cluster's configuration is still being initialized; try again in a few seconds"
            )
        }
        let present = try RecordCoding.decode(StoredSchemaVersion.self, from: found.value).version
        guard Int(request.schema) >= present else {
            throw GD2Error(
                .conflict,
                "gd2 \(request.version) on \(request.name) is too old for this cluster's "
                    + "configuration store (schema version \(present)); "
                    + "install gd2 \(node.schema.version) or newer on that node"
            )
        }
        return found
    }

    /// The build from the join request. The node's other programs report theirs after it joins.
    private func builds(of request: Gd2_Node_V1_JoinRequest) -> [String: BuildReport] {
        let newest = max(Int(request.schema), SchemaPlan.first)
        return [
            SchemaGuard.program: BuildReport(
                version: request.version, lowest: SchemaPlan.first, newest: newest)
        ]
    }

    /// A node without `etcd-endpoints` reaches the store through the nodes that have the setting.
    private func checkEtcd(_ request: Gd2_Node_V1_JoinRequest) throws {
        let (requested, own) = (request.externalStore, node.state.identity.externalEtcd)
        guard !requested.isEmpty, requested != own else { return }
        throw GD2Error(
            .conflict,
            own.map {
                "etcd-endpoints on \(request.name) points to etcd cluster \(requested), "
                    + "but this cluster uses etcd cluster \($0); "
                    + "set etcd-endpoints on that node to this cluster's endpoints, "
                    + "or remove the setting so that the node reaches etcd through other nodes"
            }
                ?? "\(request.name) is configured for an external etcd, but this cluster manages "
                + "its own etcd; remove etcd-endpoints from gd2-store.toml on that node "
                + "and join again"
        )
    }

    /// Returns the operation that consumes one use of the token.
    private static func use(_ found: KeyValue?, at key: String) throws -> StoreAPI.Operation {
        let refusal = GD2Error(
            .notAllowed,
            "the join token has expired or has no uses left; "
                + "create a new one (glustercli peer token create)")
        guard let found else { throw refusal }
        var token = try RecordCoding.decode(StoredToken.self, from: found.value)
        guard token.isUsable(now: Date()) else { throw refusal }
        token.usesLeft -= 1
        return token.usesLeft > 0
            ? .put(key: key, value: try RecordCoding.encode(token, updating: found.value))
            : .delete(key: key)
    }

    func certificate(
        for peer: PeerID, publicKey: String, hosts: [String]
    ) throws -> String {
        guard let authority = node.certificates.nodeAuthority else {
            throw GD2Error(
                .unavailable,
                "cannot issue a certificate: the node that received the request does "
                    + "not have the CA key; see glustercli cluster ca show")
        }
        return try authority.issue(
            to: Certificate.PublicKey(pemEncoded: publicKey), commonName: peer.description,
            hosts: hosts, now: Date()
        ).serializeAsPEM().pemString
    }

    private func authorities(_ rotation: KnownRotation?) throws -> String {
        let own = try node.certificates.nodeRoots()
        guard let rotation else { return try CertificateBundle.text(own) }
        let all = rotation.phase == .done ? [rotation.new.node] : rotation.bothNode
        return try CertificateBundle.text(all)
    }
}

extension StoredToken {
    func isUsable(now: Date) -> Bool {
        usesLeft > 0 && Double(expires) > now.timeIntervalSince1970
    }
}

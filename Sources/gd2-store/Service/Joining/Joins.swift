import Certificates
import EtcdAPI
import Formats
import FoundationEssentials
import GD2Error
import GRPCCore
import GRPCNIOTransportHTTP2Posix
import GlusterModel
import LocalGRPC
import Logging
import Membership
import StoreAPI
import StoreSchema
import SwiftASN1
import SwiftProtobuf
import X509

/// Joins this node to a cluster. ``JoinAcceptance`` is the cluster's side.
struct Joins: Sendable {
    let node: NodeParts
    let store: any KeyValueStore

    private var keys: StoreKeys { node.state.keys }

    /// Joins the cluster of `secret`. The node is part of the cluster as soon as the response
    /// arrives. gd2-store then restarts with its new identity and certificate.
    func join(
        _ secret: JoinSecret, metadata: [String: String]
    ) async throws -> (ClusterID, PeerID) {
        try await node.joinLock.joining { try await joinWhileLocked(secret, metadata: metadata) }
    }

    private func joinWhileLocked(
        _ secret: JoinSecret, metadata: [String: String]
    ) async throws -> (ClusterID, PeerID) {
        var request = try await request()
        let key = KeyPair.newKey()
        request.publicKey = try key.publicKey.serializeAsPEM().pemString
        request.metadata = metadata
        let finalRequest = request
        let reply = try await asking(by: secret) { node, options in
            try await node.join(finalRequest, options: options)
        }
        return try await become(reply, key)
    }

    /// Returns the cluster that this node would join. Throws as ``join(_:metadata:)`` would.
    func checkJoin(_ secret: JoinSecret) async throws -> ClusterID {
        let request = try await request()
        let reply = try await asking(by: secret) { node, options in
            try await node.checkJoin(request, options: options)
        }
        return try Self.cluster(reply.clusterID)
    }

    private static func cluster(_ text: String) throws -> ClusterID {
        guard let cluster = ClusterID(text) else {
            throw GD2Error(.internal, "the cluster did not return a valid cluster ID")
        }
        return cluster
    }

    /// Calls the first reachable address in `secret`.
    private func asking<Reply: Sendable>(
        by secret: JoinSecret,
        _ call:
            @Sendable @escaping (
                Gd2_Node_V1_Node.Client<HTTP2ClientTransport.Posix>, CallOptions
            ) async throws -> Reply
    ) async throws -> Reply {
        let pair = try KeyPair.selfSigned(
            secret.key, named: node.own.description, now: Date())
        var causes: [String] = []
        var hasTimedOut = false
        let seen = SeenAuthorities()
        for text in secret.addresses {
            guard let address = HostPort(text, defaultPort: node.configuration.nodePort) else {
                continue
            }
            do {
                return try await NodeConnections.call(
                    address,
                    try NodeTLS.client(
                        showing: pair, trusting: secret.authorityFingerprint, seen: seen)
                ) { client in
                    // Fail fast instead of retrying a rejected connection until the timeout.
                    try await call(
                        Gd2_Node_V1_Node.Client(wrapping: client),
                        LocalClient.options(timeout: Limits.nodeCall, wait: false))
                }
            } catch let error as RPCError {
                let known = GD2Error(error, from: "\(address)")
                guard [.unavailable, .timedOut].contains(known.code) else { throw known }
                causes.append("\(address): \(error.message)")
                hasTimedOut = hasTimedOut || known.code == .timedOut
            }
        }
        if seen.isOther {
            throw GD2Error(
                .notAllowed,
                "the CA of \(secret.addresses.joined(separator: ", ")) does not match the "
                    + "join token: either the token predates a CA rotation, or the address belongs "
                    + "to another cluster; create a new token (glustercli peer token create)")
        }
        guard !seen.isWanted || hasTimedOut else {
            throw GD2Error(
                .notAllowed,
                "the cluster rejected the join token (tried "
                    + "\(secret.addresses.joined(separator: ", "))): the token has expired, "
                    + "reached its use limit or been revoked; create a new one (glustercli peer "
                    + "token create)")
        }
        throw GD2Error(
            .unavailable,
            "cannot connect to any node of the cluster (\(causes.joined(separator: "; "))); check "
                + "that TCP port 24008 is open and that the join token is still valid")
    }

    /// Returns this node's join request, without the key. Throws if the node cannot join a cluster.
    func request() async throws -> Gd2_Node_V1_JoinRequest {
        try await checkEmpty()
        let configuration = node.configuration
        if configuration.isExternal, node.state.identity.externalEtcd == nil {
            throw GD2Error(
                .unavailable,
                "this node has not connected to its external etcd yet: \(node.state.status.message)"
            )
        }
        let addresses = NodeAddresses.all(configured: configuration.ownAddress)
        return .with {
            $0.peerID = node.own.description
            $0.name = configuration.ownName
            $0.addresses = addresses
            $0.clientAddresses = addresses.map { "\($0):\(configuration.clientPort)" }
            $0.version = node.schema.version
            $0.schema = UInt32(node.schema.newest)
            $0.nodePort = UInt32(configuration.nodePort)
            $0.externalStore =
                configuration.isExternal ? node.state.identity.externalEtcd ?? "" : ""
        }
    }

    /// A node may join only if it has no configuration that the join would discard.
    func checkEmpty() async throws {
        if node.joinLock.hasJoined { throw JoinLock.busy }
        try checkAlone(others: node.peers.peers.count - 1)
        // The view may not have a node that was admitted a moment ago.
        let prefix = keys.peers
        let stored = try await ownRecords(below: prefix).values.compactMap {
            PeerID(String($0.key.dropFirst(prefix.count)))
        }
        try checkAlone(others: stored.count(where: { $0 != node.own }))
        let records = try await ownRecords(below: keys.volumes)
        let volumes = records.values.count { $0.key.hasSuffix("/head") }
        if volumes > 0 {
            throw GD2Error(
                .conflict,
                "this node has \(volumes.counted("volume")), so it cannot join another cluster; "
                    + "delete its volumes first (see glustercli volume list), "
                    + "or add the other nodes to this node's cluster instead",
                because: .inUse)
        }
    }

    private func checkAlone(others: Int) throws {
        guard others > 0 else { return }
        let cluster = node.state.identity.cluster
        throw GD2Error(
            .conflict,
            "this node is already in cluster \(cluster) with \(others.counted("other node")); to "
                + "join a different cluster, remove this node from its current one first "
                + "(glustercli peer remove)",
            because: .inUse, fields: ["cluster": "\(cluster)"])
    }

    /// Retries briefly, because etcd may still be starting on a node that just booted.
    private func ownRecords(below prefix: String) async throws -> RangeResult {
        let end = ContinuousClock.now + Limits.ownStoreStart
        while true {
            do { return try await store.list(prefix: prefix) } catch let error as StoreError {
                guard case .unavailable(let why) = error, .now < end else {
                    throw GD2Error(
                        .unavailable,
                        "cannot check this node for existing volumes (see systemctl status "
                            + "gd2-etcd): \(error)",
                        because: .busy
                    )
                }
                node.log.debug("waiting for the local store", metadata: ["error": "\(why)"])
            }
            try await Task.sleep(for: Limits.ownStoreCheckEvery)
        }
    }

    private func become(
        _ reply: Gd2_Node_V1_JoinReply, _ key: Certificate.PrivateKey
    ) async throws -> (ClusterID, PeerID) {
        let cluster = try Self.cluster(reply.clusterID)
        let directory = ClusterCertificates(
            stateDirectory: node.configuration.stateDirectory, cluster: cluster)
        try directory.makeDirectory()
        let pair = KeyPair(certificate: try Certificate(pemEncoded: reply.certificate), key: key)
        try pair.save(directory.directory, "node")
        try TextFile.write(directory.path("node-ca.pem"), reply.authorities)
        // A machine that replaces a node gets that node's ID.
        let peer = PeerID(try CertificateChain.commonName(of: pair.certificate)) ?? node.own
        var identity = NodeIdentity(cluster: cluster, peer: peer, epoch: Epoch(reply.epoch))
        identity.joined = true
        identity.left = node.state.identity.cluster
        identity.externalEtcd = reply.externalStore.isEmpty ? nil : reply.externalStore
        try KnownVoters(reply.voters).save(node.configuration.stateDirectory, cluster: cluster)
        // This commits the join: it now survives a restart.
        try identity.save(directory: node.configuration.stateDirectory)
        if node.configuration.isExternal {
            // The node's old single-node cluster is in the same etcd and is no longer needed.
            _ = try? await store.txn(if: [], then: [.deletePrefix(keys.prefix)])
        }
        node.log.notice("joined a cluster", metadata: ["cluster": "\(cluster)"])
        node.restart.soon()
        return (cluster, peer)
    }
}

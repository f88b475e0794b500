import Certificates
import Formats
import FoundationEssentials
import GD2Error
import GRPCCore
import GRPCNIOTransportHTTP2Posix
import GlusterModel
import LocalGRPC
import Membership
import StoreAPI
import StoreMirror

/// Lets a reinstalled node take its former place in the cluster of a store snapshot.
///
/// A snapshot has no CA keys, so the node creates new CAs. Any nodes that still have
/// their certificates could not follow it, and would remain a second cluster on the same bricks.
struct ClusterAdoption: Sendable {
    let configuration: StoreConfiguration
    /// Throws a conflict if this node has volumes or other nodes.
    let checkEmpty: @Sendable () async throws -> Void
    var isRunning: @Sendable (Peer) async throws -> Bool = { try await ClusterAdoption.probe($0) }

    /// Returns the node in the snapshot that this node would become.
    func formerSelf(in saved: SnapshotContents, own: NodeIdentity) async throws -> Peer {
        do { try await checkEmpty() } catch let error as GD2Error where error.code == .conflict {
            throw GD2Error(
                .conflict,
                "cannot restore the snapshot: it belongs to cluster \(saved.cluster), and this "
                    + "node has volumes or peers in cluster \(own.cluster); choose a snapshot of "
                    + "this cluster (glustercli cluster snapshot list), or use a newly "
                    + "installed node")
        }
        let peers = saved.state.peers.values.sorted { $0.name < $1.name }
        let former = try Self.find(
            name: configuration.ownName,
            addresses: NodeAddresses.all(configured: configuration.ownAddress), among: peers)
        if let running = try await firstRunning(of: peers.filter { $0.id != own.peer }) {
            throw GD2Error(
                .conflict,
                "cannot restore the snapshot: its cluster is already running on \(running.name); "
                    + Self.advice(returning: former.name, through: running.name))
        }
        return former
    }

    static func advice(returning name: String, through running: String) -> String {
        "run glustercli peer pair on \(name), then glustercli peer replace \(name) \(name) "
            + "--code CODE on \(running)"
    }

    /// The rest of a sentence that begins with "restored" or "would restore".
    static func summary(of saved: SnapshotContents, as former: Peer) -> String {
        let volumes = saved.state.volumes.values.filter { $0.head.snapshot == nil }.count
        let others = saved.state.peers.values.filter { $0.id != former.id }.map(\.name).sorted()
        let shared = " Shared storage starts empty, unless its bricks have survived."
        let text: String =
            "cluster \(saved.cluster) with \(volumes.counted("volume")). This machine becomes "
            + "node \(former.name), and its current users and settings are discarded. A job "
            + "then checks and starts its bricks (see glustercli job list)."
            + (saved.state.volumes.values.contains(where: \.isSharedStorage) ? shared : "")
        guard !others.isEmpty else { return text }
        return text + " For each other node (\(others.joined(separator: ", "))), "
            + advice(returning: "NODE", through: former.name)
    }

    func createCertificates(for former: Peer, in cluster: ClusterID) throws {
        let state = configuration.stateDirectory
        // An interrupted attempt may have left the certificate of another node.
        try ClusterCertificates.forget(cluster, stateDirectory: state)
        let hosts = NodeAddresses.all(configured: configuration.ownAddress)
        _ = try ClusterCertificates(stateDirectory: state, cluster: cluster).prepare(
            peer: former.id,
            hosts: Installation.hosts(former.installation) + hosts + ["localhost", "127.0.0.1"],
            isFounding: true, now: Date())
    }

    /// Records in the restored store that every machine is lost. This node stays in maintenance
    /// until gd2-rest has checked its disks (`RestoredNode`).
    static func markNodes(in store: any KeyValueStore, as own: StoreIdentity, schema: Int)
        async throws
    {
        let keys = own.keys
        // No lost machine had the keys of the new CAs. A rotation would only restart the daemons
        // while the nodes return.
        _ = try await store.txn(
            if: [],
            then: [
                .delete(key: keys.authorities), .delete(key: keys.rotationRequest),
                .delete(key: keys.restartSlot), .deletePrefix(keys.removedHolders),
            ])
        let noKeys = try RecordCoding.encode(
            StoredKeyHolder(KeyHolder(epoch: own.epoch, authorities: [])))
        for found in try await store.list(prefix: keys.peers).values {
            // doctor reports an unreadable record, which must not block the restore.
            guard var peer = try? RecordCoding.decode(Peer.self, from: found.value) else {
                continue
            }
            peer.restoration = peer.id == own.peer ? .first : .later
            if peer.id == own.peer {
                peer.replacedName = peer.name
                peer.isInMaintenance = true
            }
            let value = try RecordCoding.encode(peer, updating: found.value)
            var changes: [StoreAPI.Operation] = [.put(key: found.key, value: value)]
            if peer.id != own.peer {
                changes.append(.put(key: keys.keyHolder(peer.id), value: noKeys))
            }
            _ = try await store.txn(if: [], then: changes)
        }
        // The builds of lost machines would hold back the schema that their replacement needs.
        let version = try RecordCoding.encode(StoredSchemaVersion(schema))
        _ = try await store.txn(
            if: [],
            then: [
                .deletePrefix(keys.alive), .deletePrefix(keys.tokens),
                .put(key: keys.schemaVersion, value: version),
            ])
    }

    /// The name takes precedence, because DHCP can give a reinstalled node another node's address.
    static func find(name: String, addresses: [String], among peers: [Peer]) throws -> Peer {
        let own = Set(addresses).subtracting(["127.0.0.1", "localhost"])
        let named = peers.filter { $0.name.lowercased() == name.lowercased() }
        // Some addresses, such as Docker's, are the same on every node.
        let owners = own.map { address in peers.filter { $0.addresses.contains(address) } }
        let found = named.isEmpty ? owners.filter { $0.count == 1 }.flatMap { $0 } : named
        guard let peer = found.first, found.allSatisfy({ $0.id == peer.id }) else {
            throw GD2Error(
                .conflict,
                "cannot restore the snapshot: the name and addresses of \(name) do not identify "
                    + "one of its nodes (\(peers.prefix(20).map(\.name).joined(separator: ", "))); "
                    + "give this machine its former host name and try again")
        }
        return peer
    }

    private func firstRunning(of peers: [Peer]) async throws -> Peer? {
        try await withThrowingTaskGroup(of: Peer?.self, returning: Peer?.self) { group in
            for peer in peers { group.addTask { try await isRunning(peer) ? peer : nil } }
            defer { group.cancelAll() }
            for try await peer in group where peer != nil { return peer }
            return nil
        }
    }

    /// Returns true if a server at one of the node's addresses presents a certificate for its peer
    /// ID. The certificate cannot be verified, but it can only cause a refusal.
    private static func probe(_ peer: Peer) async throws -> Bool {
        let pair = try KeyPair.selfSigned(KeyPair.newKey(), named: "gd2 restore", now: Date())
        let (pem, key) = (Array(try pair.certificatePEM.utf8), Array(try pair.keyPEM.utf8))
        let seen = SeenAuthorities()
        let security = HTTP2ClientTransport.Posix.TransportSecurity.mTLS(
            certificateChain: [.bytes(pem, format: .pem)], privateKey: .bytes(key, format: .pem)
        ) { tls in
            tls.trustRoots = .certificates([.bytes(pem, format: .pem)])
            tls.serverCertificateVerification = .noHostnameVerification
            tls.customVerificationCallback = NodeTLS.verify { leaf, _ in
                let name = try? CertificateChain.commonName(of: leaf)
                seen.note(isWanted: name == peer.id.description)
                return false
            }
        }
        await withDiscardingTaskGroup { group in
            for address in peer.nodeAddresses {
                group.addTask {
                    // The call always fails, because the callback rejects every server.
                    _ = try? await NodeConnections.call(address, security) { client in
                        try await Gd2_Node_V1_Node.Client(wrapping: client).probe(
                            Gd2_Node_V1_ProbeRequest(),
                            options: LocalClient.options(timeout: Limits.nodeCall / 2, wait: false))
                    }
                }
            }
        }
        try Task.checkCancellation()
        return seen.isWanted
    }
}

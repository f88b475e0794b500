import FoundationEssentials
import Glibc
import GlusterModel
import HostSystem
import StoreAPI
import Synchronization

/// This node's identity. It is created once and stored in `identity.json`.
struct NodeIdentity: Codable, Hashable {
    var schema = 1
    var cluster: ClusterID
    var peer: PeerID
    /// The newest epoch that this node has seen.
    var epoch: Epoch
    /// True if the node joined this cluster. Nil or false if it created the cluster.
    var joined: Bool?
    /// The new epoch of a recovery started on this node, until it is written to the store.
    var recovering: Epoch?
    /// The digest of the snapshot from which this node took its identity, until the next recovery.
    var adoptedSnapshot: String?
    /// The hexadecimal ID of the external etcd that holds this cluster. Nil if gd2 manages etcd or
    /// the cluster is not stored yet.
    var externalEtcd: String?
    /// True once the store has held this cluster. An empty store then means lost data.
    var hasStore: Bool?
    /// The node's previous cluster, whose keys are no longer needed.
    var left: ClusterID?

    var hasJoined: Bool { joined == true }

    /// Whether an empty store means lost data or the wrong store.
    var expectsStore: Bool { hasStore == true || hasJoined }

    var store: StoreIdentity { StoreIdentity(cluster: cluster, peer: peer, epoch: epoch) }

    /// Loads the identity, or creates it on the first start. Throws if the file is unreadable or
    /// was deleted, because a new identity would orphan the node's bricks.
    static func prepare(directory: String) throws -> NodeIdentity {
        try FileManager.default.createDirectory(
            atPath: directory, withIntermediateDirectories: true)
        if let identity = try load(directory) { return identity }
        if let trace = try trace(in: directory) {
            throw StoreServiceError.lostIdentity(directory, trace: trace)
        }
        var generator = SystemRandomNumberGenerator()
        let identity = NodeIdentity.founding(PeerID(using: &generator))
        try identity.save(directory: directory)
        return identity
    }

    /// Returns nil if the file does not exist.
    private static func load(_ directory: String) throws -> NodeIdentity? {
        let path = directory + "/identity.json"
        if let data = FileManager.default.contents(atPath: path) {
            do { return try JSONDecoder().decode(NodeIdentity.self, from: data) } catch {
                throw StoreServiceError.badIdentity(path, "\(error)")
            }
        }
        guard !FileManager.default.fileExists(atPath: path) else {
            throw StoreServiceError.unreadableIdentity(path)
        }
        return nil
    }

    /// Returns a path that proves that this node once had an identity, or nil. The identity is
    /// written before any of these files. Only a data disk or snapshots can predate it.
    static func trace(in directory: String) throws -> String? {
        let single = ["member.json", "role.json", "place.json", "voters.json", "view"]
        let clusters = try DurableFile.names(in: directory + "/pki").filter { ClusterID($0) != nil }
        let data = try DurableFile.names(in: directory).filter {
            $0 == "etcd" || $0.hasPrefix("etcd-") || $0 == "aside"
        }
        let traces = single + clusters.map { "pki/" + $0 } + data.map { $0 + "/member" }
        return try traces.map { directory + "/" + $0 }.first { path in
            if access(path, F_OK) == 0 { return true }
            let code = errno
            guard code == ENOENT || code == ENOTDIR else { throw FileError(path, "access", code) }
            return false
        }
    }

    /// Returns an identity for `peer` in a new single-node cluster.
    static func founding(_ peer: PeerID) -> NodeIdentity {
        var generator = SystemRandomNumberGenerator()
        return NodeIdentity(
            cluster: ClusterID(using: &generator), peer: peer, epoch: Epoch(1))
    }

    /// Returns the epoch of a store whose epoch record is `stored`, or nil if the store is outdated
    /// or has lost the cluster. A new store has no record yet. A store that was restored on this
    /// node keeps the old epoch until this node writes the new one. A route through other nodes,
    /// however, may lead to the old store itself.
    func epoch(fromStored stored: Epoch?, isDirect: Bool) -> Epoch? {
        guard let stored else { return expectsStore ? nil : epoch }
        guard !isDirect || recovering == nil else { return epoch }
        return stored >= epoch ? stored : nil
    }

    /// The error for a store that is reachable but has lost the cluster's data.
    var emptied: String {
        "the store no longer contains the configuration of cluster \(cluster): "
            + "the etcd data was lost or replaced. gd2 "
            + "will not read from this store or reinitialize it. Restore the data directory of "
            + "gd2-etcd, or restore a store snapshot with glustercli cluster snapshot restore "
            + "NAME (see glustercli cluster snapshot list)"
    }

    /// Serializes writes to the file.
    private static let saving = Mutex<Void>(())

    func save(directory: String) throws {
        try Self.saving.withLock { _ in try write(directory) }
    }

    /// Sets ``hasStore`` in the file, unless the node has since moved to another cluster.
    func saveHasStore(directory: String) throws {
        try Self.saving.withLock { _ in
            guard var saved = try Self.load(directory), saved.cluster == cluster,
                saved.hasStore != true
            else { return }
            saved.hasStore = true
            try saved.write(directory)
        }
    }

    private func write(_ directory: String) throws {
        try DurableFile.replace(directory + "/identity.json", with: RecordCoding.encode(self))
    }
}

enum StoreServiceError: Error, Equatable, CustomStringConvertible {
    case badIdentity(String, String)
    case unreadableIdentity(String)
    case lostIdentity(String, trace: String)
    case notPrepared
    case discarded
    case otherData
    case noAuthority
    case otherTrust
    case oldAuthority(PeerID)
    case holderChanged(PeerID)
    case invalidMemberURL(peer: String, url: String)

    var description: String {
        switch self {
        case .badIdentity(let path, let why):
            "\(path) is corrupt (\(why)); restore it from a backup. The file holds the peer ID "
                + "that links this node to its bricks"
        case .lostIdentity(let directory, let trace):
            "\(directory)/identity.json is missing, although this node was set up before "
                + "(found \(trace)). Restore the file from a backup: it holds the peer ID that "
                + "links this node to its bricks. Alternatively, to start over as a new node, "
                + "stop gd2-store and gd2-etcd, delete everything in \(directory) "
                + "(including any store snapshots), then start both services again"
        case .invalidMemberURL(let peer, let url):
            "\(peer) has an invalid etcd peer URL \(url.debugDescription); correct the "
                + "\"address\" or \"etcd-peer-address\" setting in gd2-store.toml on that node"
        case .noAuthority:
            "cannot issue a certificate: this node does not have the cluster's CA keys; see "
                + "glustercli cluster ca show"
        case .otherTrust:
            "cannot restart etcd for the CA rotation: this node does not yet trust the same CAs "
                + "as the etcd leader; see glustercli cluster ca show"
        case .holderChanged(let peer):
            "cannot record which CA keys node \(peer) holds: the node was changed or removed "
                + "by another request; gd2 will retry"
        case .oldAuthority(let voter):
            "node \(voter) still issues certificates from the old CA; see glustercli cluster "
                + "ca show"
        case .otherData:
            "cannot start etcd on this node: its etcd data is missing; gd2 will try again "
                + "automatically, and re-add this node as a new etcd member if necessary"
        case .discarded:
            "cannot start etcd on this node: its etcd data was discarded; wait for gd2 to add "
                + "this node to etcd again as a new member (see glustercli cluster members)"
        case .notPrepared:
            "cannot start etcd on this node: gd2-store has not created etcd's TLS key yet; "
                + "gd2 will retry"
        case .unreadableIdentity(let path):
            "cannot read \(path); restore its owner and mode (chown gd2-store, chmod 600)"
        }
    }
}

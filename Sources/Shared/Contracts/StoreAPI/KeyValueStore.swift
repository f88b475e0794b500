public import GlusterModel

/// One key with its value, as etcd's mvccpb.KeyValue.
public struct KeyValue: Hashable, Sendable {
    public var key: String
    public var value: [UInt8]
    public var createRevision: Int64
    public var modRevision: Int64
    public var lease: Int64

    public init(
        key: String, value: [UInt8], createRevision: Int64, modRevision: Int64, lease: Int64 = 0
    ) {
        self.key = key
        self.value = value
        self.createRevision = createRevision
        self.modRevision = modRevision
        self.lease = lease
    }
}

/// A condition of a Txn.
public enum Compare: Hashable, Sendable {
    /// The key exists with this create revision; 0 means that it does not exist.
    case createRevision(key: String, equals: Int64)
    case modRevision(key: String, equals: Int64)
}

/// A change in a Txn.
public enum Operation: Hashable, Sendable {
    /// `lease` 0 means none.
    case put(key: String, value: [UInt8], lease: Int64)
    case delete(key: String)
    case deletePrefix(String)

    public static func put(key: String, value: [UInt8]) -> Operation {
        .put(key: key, value: value, lease: 0)
    }
}

public struct TxnResult: Hashable, Sendable {
    /// Whether all conditions held and the operations were applied.
    public var succeeded: Bool
    /// The store's revision after the Txn.
    public var revision: Int64

    public init(succeeded: Bool, revision: Int64) {
        self.succeeded = succeeded
        self.revision = revision
    }
}

public struct RangeResult: Hashable, Sendable {
    public var values: [KeyValue]
    /// The store revision at which the values were read.
    public var revision: Int64

    public init(values: [KeyValue], revision: Int64) {
        self.values = values
        self.revision = revision
    }
}

/// Everything that one revision changed below the watched prefixes.
public struct Change: Hashable, Sendable {
    public var revision: Int64
    public var puts: [KeyValue]
    public var deletes: [String]

    public init(revision: Int64, puts: [KeyValue], deletes: [String]) {
        self.revision = revision
        self.puts = puts
        self.deletes = deletes
    }
}

/// Identifies a store. Every response from the store carries this.
public struct StoreIdentity: Hashable, Sendable, Codable {
    public var cluster: ClusterID
    /// The node that this store runs on.
    public var peer: PeerID
    public var epoch: Epoch

    public init(cluster: ClusterID, peer: PeerID, epoch: Epoch) {
        self.cluster = cluster
        self.peer = peer
        self.epoch = epoch
    }

    public var keys: StoreKeys { StoreKeys(cluster: cluster) }
}

public enum StoreError: Error, Hashable, Sendable, CustomStringConvertible {
    /// gd2-store or etcd is unreachable. No change is known to have been applied.
    case unavailable(String)
    /// The request timed out. A change may still have been applied.
    case timedOut
    /// The caller table forbids the request.
    case denied(String)
    /// The requested revision was compacted. The caller must list the keys again.
    case compacted(revision: Int64)
    /// The cluster was restored or recovered. The caller must list the keys again.
    case epochChanged(from: Epoch, to: Epoch)
    /// The request exceeds a limit, or the response could not be decoded.
    case invalid(String)

    public var description: String {
        switch self {
        case .unavailable(let why): "the store is unavailable: \(why)"
        case .timedOut: "the request to the store timed out"
        case .denied(let why): "the store denied the request: \(why)"
        case .compacted(let revision):
            "revision \(revision) is no longer available because etcd has compacted its history"
        case .epochChanged(let old, let new):
            "the store (etcd) was restored from a backup or recovered after a failure (its "
                + "epoch, which counts recoveries, changed from \(old) to \(new))"
        case .invalid(let why): "invalid store request: \(why)"
        }
    }
}

/// The daemons' interface to the store. `StoreClient` calls gd2-store over `store.sock`;
/// `StoreTesting.InMemoryStore` behaves the same within one process.
///
/// Every call has a deadline and throws ``StoreError``.
public protocol KeyValueStore: Sendable {
    func identity() async throws -> StoreIdentity

    /// Returns all keys that begin with `prefix`, at one revision, in key order. Handles paging.
    func list(prefix: String) async throws -> RangeResult

    func get(_ key: String) async throws -> KeyValue?

    /// Applies `operations` atomically if all `conditions` hold.
    func txn(if conditions: [Compare], then operations: [Operation]) async throws -> TxnResult

    /// Calls `body` with every change under `prefixes` after `revision`, one whole revision at a
    /// time and in order, until it throws or the task is cancelled. An empty change means that
    /// nothing changed under `prefixes` up to its revision; one is sent as soon as the watch has
    /// caught up. Throws `.compacted`, `.epochChanged` or `.unavailable` when the stream ends, and
    /// does not reopen it. `epoch` is the epoch that `revision` belongs to.
    func watch(
        prefixes: [String], after revision: Int64, in epoch: Epoch,
        _ body: @Sendable (Change) async throws -> Void
    ) async throws

    /// Returns the ID of a new lease, which expires `ttl` after the last ``keepAlive(lease:)``.
    func grantLease(ttl: Duration) async throws -> Int64
    /// Renews a lease until the task is cancelled. Throws if the lease is lost.
    func keepAlive(lease: Int64) async throws
    func revokeLease(_ lease: Int64) async throws
}

extension KeyValueStore {
    /// Returns the values under `prefix`, keyed by the rest of their key.
    public func records(below prefix: String) async throws -> [String: [UInt8]] {
        let found = try await list(prefix: prefix).values.map {
            (String($0.key.dropFirst(prefix.count)), $0.value)
        }
        return Dictionary(uniqueKeysWithValues: found)
    }
}

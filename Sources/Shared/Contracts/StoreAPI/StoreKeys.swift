public import GlusterModel

/// The store keys of one cluster, as listed in docs/internals/store.md. Add a new key here, to the
/// caller table (StoreService) and to docs/internals/store.md.
public struct StoreKeys: Hashable, Sendable {
    /// `/gluster/<cluster-id>/`.
    public let prefix: String
    public let cluster: ClusterID

    public init(cluster: ClusterID) {
        self.cluster = cluster
        prefix = "/gluster/\(cluster)/"
    }

    public var epoch: String { prefix + "cluster/epoch" }
    public var schemaVersion: String { prefix + "cluster/version" }
    public var builds: String { prefix + "cluster/builds/" }
    /// The builds that a node's programs reported: JSON ``StoredBuilds``.
    public func builds(of peer: PeerID) -> String { builds + peer.description }

    /// JSON: ``StoredMembers``.
    public var members: String { prefix + "cluster/members" }
    /// The last CA rotation: JSON ``StoredCARotation``. Only members write it.
    public var authorities: String { prefix + "cluster/authorities" }
    /// Exists while a CA rotation has been requested but the leader has not started it.
    public var rotationRequest: String { prefix + "cluster/authority-wish" }
    /// The node whose member a CA rotation has restarted or restarts next: JSON
    /// ``StoredMemberTurn``. Only members write it.
    public var restartSlot: String { prefix + "cluster/member-turn" }
    public var keyHolders: String { prefix + "cluster/key-holders/" }
    /// The CAs whose keys a node has received: JSON ``StoredKeyHolder``. Only members write it.
    public func keyHolder(_ id: PeerID) -> String { keyHolders + id.description }
    public var removedHolders: String { prefix + "cluster/removed-holders/" }
    /// Exists until the CA keys that a removed node held are no longer trusted: JSON
    /// ``StoredRemovedHolder``. Only members write it.
    public func removedHolder(_ id: PeerID) -> String { removedHolders + id.description }
    public var tokens: String { prefix + "cluster/tokens/" }
    /// A join token: JSON ``StoredToken``.
    public func token(_ fingerprint: String) -> String { tokens + fingerprint }
    public var leavingPeers: String { prefix + "cluster/leaving/" }
    /// Exists while a node is being removed. JSON: ``StoredLeaving``.
    public func leavingPeer(_ id: PeerID) -> String { leavingPeers + id.description }
    public var removedPeers: String { prefix + "cluster/removed/" }
    /// Records that a node was removed, so that it can be notified if it returns.
    public func removedPeer(_ id: PeerID) -> String { removedPeers + id.description }

    /// Rewritten when a new machine takes a node's ID. Its revision shows which secrets the old
    /// machine had.
    public var replacedMachine: String { removedPeers + "replaced" }

    public var peers: String { prefix + "peers/" }
    public func peer(_ id: PeerID) -> String { peers + id.description }

    public var volumeNames: String { prefix + "names/volume/" }
    /// Value: the volume's id as plain text. Created in the same Txn as the head.
    public func volumeName(_ name: VolumeName) -> String { volumeNames + name.description }

    public var volumes: String { prefix + "volumes/" }
    public func volumeHead(_ id: VolumeID) -> String { volumes + "\(id)/head" }
    /// JSON: ``StoredOptions``.
    public func volumeOptions(_ id: VolumeID) -> String { volumes + "\(id)/options" }
    public func generations(_ id: VolumeID) -> String { volumes + "\(id)/gen/" }
    public func generation(_ id: VolumeID, _ number: Int) -> String {
        generations(id) + "\(number)/"
    }
    /// JSON: ``StoredLayout``.
    public func generationLayout(_ id: VolumeID, _ number: Int) -> String {
        generation(id, number) + "layout"
    }
    /// JSON: ``StoredBricks``; chunk numbers have five digits, so that keys sort in order.
    public func generationBricks(_ id: VolumeID, _ number: Int, chunk: Int) -> String {
        let digits = String(chunk)
        let zeros = String(repeating: "0", count: max(0, 5 - digits.count))
        return generation(id, number) + "bricks/" + zeros + digits
    }

    /// Cluster-wide options (GD1's `volume set all`): JSON ``StoredOptions``.
    public var clusterOptions: String { prefix + "options/cluster" }

    /// The cluster's networks: JSON ``StoredNetworks``.
    public var networks: String { prefix + "options/networks" }

    /// JSON: `CertificateState`.
    public var certificateState: String { prefix + "options/certificate-state" }
    /// Followed by a client's name. JSON: the certificates issued to that client.
    public var clientCertificates: String { prefix + "options/certificates/" }

    public var optionGroups: String { prefix + "options/groups/" }
    /// A user-defined option group: JSON ``StoredOptionGroup``.
    public func optionGroup(_ name: String) -> String { optionGroups + name }

    /// JSON: ``StoredTracing``; absent while tracing is off.
    public var tracing: String { prefix + "options/tracing" }

    public var users: String { prefix + "options/users/" }
    /// JSON: `StoredUser`.
    public func user(_ name: String) -> String { users + name }
    public var webSessions: String { prefix + "options/web-sessions/" }
    /// JSON: `WebSessions`.
    public func webSessions(of owner: String) -> String { webSessions + owner }

    public var reported: String { prefix + "reported/" }
    public func reported(by peer: PeerID) -> String { reported + "\(peer)/" }
    public func volumeReport(_ volume: VolumeID, by peer: PeerID) -> String {
        reported(by: peer) + "volumes/\(volume)"
    }
    /// Result of one step of a transaction on one node; written by that node's gd2-brickd.
    public func stepReport(_ txn: TransactionID, step: Int, by peer: PeerID) -> String {
        reported(by: peer) + "txns/\(txn)/\(step)"
    }

    /// What a feature last reported about a node; written by that node's gd2-brickd.
    public func featureReport(_ feature: String, by peer: PeerID) -> String {
        reported(by: peer) + "features/\(feature)"
    }

    /// The records of features, written by gd2-rest behind ``FeatureGate/featureKeys``.
    public var features: String { prefix + "features/" }
    public func featureRecords(of volume: VolumeID) -> String { features + "volumes/\(volume)/" }
    /// The feature chooses its own keys under this prefix.
    public func featureRecords(_ feature: String, of volume: VolumeID) -> String {
        featureRecords(of: volume) + "\(feature)/"
    }
    public func featureSettings(_ feature: String) -> String { features + "settings/\(feature)/" }
    /// Names that a feature reserves for a single volume. Each value is that volume's ID.
    public func featureNames(_ feature: String) -> String { features + "names/\(feature)/" }

    public var alive: String { prefix + "alive/" }
    /// The only key that is attached to a gd2-store lease.
    public func alive(_ peer: PeerID) -> String { alive + peer.description }

    public var transactions: String { prefix + "txns/" }
    public func transaction(_ id: TransactionID) -> String { transactions + id.description }

    /// Under ``transactions``, so that the same access rules apply, even in earlier versions. Those
    /// versions do not mistake these keys for journals.
    public var pendingCleanups: String { transactions + "left/" }
    public func pendingCleanups(of peer: PeerID) -> String { pendingCleanups + "\(peer)/" }
    /// JSON: `PendingCleanup`. Written by a coordinator, removed by that peer's gd2-brickd.
    public func pendingCleanup(_ id: TransactionID, step: Int, of peer: PeerID) -> String {
        pendingCleanups(of: peer) + "\(id)-\(step)"
    }

    /// Below ``transactions`` for the same reason.
    public var fences: String { transactions + "fences/" }
    public func fences(of peer: PeerID) -> String { fences + "\(peer)/" }
    /// JSON: ``StoredFence``. Written by a coordinator, removed by that peer's gd2-brickd.
    public func fence(_ peer: PeerID, _ volume: VolumeID) -> String {
        fences(of: peer) + volume.description
    }

    public var jobs: String { prefix + "jobs/" }
    /// JSON: `JobRecord`. A transaction's job record is written together with its journal.
    public func job(_ id: JobID) -> String { jobs + id.description }
    /// Requests a rollback of the job's transaction. The commit requires this key to be absent.
    public func jobCancel(_ id: JobID) -> String { job(id) + "/cancel" }

    /// The event log, behind ``FeatureGate/events``.
    public var events: String { prefix + "events/" }
    public func events(by peer: PeerID) -> String { events + "\(peer)/" }
    /// JSON: ``StoredEvents``.
    public func events(_ id: TransactionID, by peer: PeerID) -> String {
        events(by: peer) + id.description
    }

    /// The receivers of events, also behind ``FeatureGate/events``.
    public var webhooks: String { prefix + "webhooks/" }
    public var webhookList: String { webhooks + "hooks/" }
    /// JSON: ``StoredWebhook``.
    public func webhook(_ id: String) -> String { webhookList + id }
    /// JSON: ``StoredDelivery``.
    public func delivery(_ id: String) -> String { webhooks + "sent/" + id }
    /// The peer ID, as plain text, of the gd2-rest that delivers events. Attached to its lease.
    public var webhookSender: String { webhooks + "sender" }

    /// Followed by `<time>-<id>`, also behind ``FeatureGate/events``. JSON: `AuditInfo`.
    public var audit: String { prefix + "audit/" }

    public var requests: String { prefix + "requests/" }
    /// `hash` is the hex SHA-256 of a request's idempotency key. JSON: the request, and its
    /// response or job. Attached to the session's lease until the work has started.
    public func request(_ hash: String) -> String { requests + hash }

    public var locks: String { prefix + "locks/" }
    /// `object` is, for example, `volume/<name>`. JSON: the holder and when it took the lock.
    /// Attached to the holder's lease.
    public func lock(_ object: String) -> String { locks + object }

    public var sessions: String { prefix + "sessions/" }
    /// One run of one gd2-rest, kept alive by its lease.
    public func session(_ id: IncarnationID) -> String { sessions + id.description }

    /// Only the program `reader` can read these keys.
    public func secrets(reader: String) -> String { prefix + "secrets/\(reader)/" }
    /// 32 random bytes (hex) from which gd2-pmap derives each volume's trusted-client credentials.
    public var volumeAuthSecret: String { secrets(reader: "gd2-pmap") + "volume-auth" }
    /// The HMAC secret of GD2's REST tokens (hex).
    public var restTokenSecret: String { secrets(reader: "gd2-rest") + "token" }

    /// The CA for GlusterFS's certificates, created on first use: JSON ``StoredGlusterAuthority``.
    public var glusterAuthority: String { secrets(reader: "gd2-brickd") + "gluster-authority" }
    public func glusterAuthority(_ generation: Int) -> String {
        generation == 0 ? glusterAuthority : "\(glusterAuthority)-\(generation)"
    }

    /// Written by gd2-rest, behind ``FeatureGate/httpsCA``.
    public var https: String { secrets(reader: "gd2-rest") + "https/" }
    /// JSON: `HTTPSAuthority`.
    public var httpsAuthority: String { https + "ca" }
    public var httpsReports: String { https + "nodes/" }
    /// JSON: `HTTPSReport`.
    public func httpsReport(of peer: PeerID) -> String { httpsReports + peer.description }

    /// The exclusive end of the range of all keys that begin with `prefix`.
    public static func rangeEnd(_ prefix: String) -> [UInt8] {
        var bytes = Array(prefix.utf8)
        while let last = bytes.last {
            if last < 0xff {
                bytes[bytes.count - 1] = last + 1
                return bytes
            }
            bytes.removeLast()
        }
        return [0]
    }
}

/// A volume's lifecycle state (GD1 status 0, 1, 2).
public enum VolumeState: String, Sendable, Codable {
    case created, started, stopped
}

/// The small, frequently changed part of a volume, stored at `volumes/<id>/head`. A single
/// transaction on it commits a new topology, or starts or stops the volume.
public struct VolumeHead: Hashable, Sendable, Codable {
    public var schema: Int
    public var id: VolumeID
    public var name: VolumeName
    /// The V in every xlator and volfile name. It is the name at creation and survives renames,
    /// because xattrs on the bricks contain it.
    public var volfileName: VolumeName
    /// The volume's previous names. Clients can still mount it by these names, so no other volume
    /// can use them.
    public var formerNames: [VolumeName]?
    public var state: VolumeState
    /// The current topology: `volumes/<id>/gen/<generation>/…`.
    public var generation: Int
    /// Bricks in that generation; a reader that finds fewer ignores the generation.
    public var bricksCount: Int
    /// Hex SHA-256 of the generation's canonical JSON, so that a torn generation is never used.
    public var digest: String
    /// Incremented by `start --force`, which makes failed bricks retry.
    public var startRequests: Int
    public var metadata: [String: String]
    /// The most recent task of each kind of daemon, whether finished or not.
    public var tasks: [String: VolumeTask]?
    /// The index of the next brick, if the brick with the highest index was removed. See
    /// ``Volume/nextIndex``.
    public var nextIndex: Int?
    /// Indices of the bricks that are kept stopped during disk maintenance.
    public var resetting: [Int]?
    /// Indices of replicas that have not healed yet, and that would be a write quorum without the
    /// rest of their set (``Volume/raisedQuorum(of:)``).
    public var unhealed: [Int]?
    /// The credentials that its clients and bricks used under glusterd. If nil, gd2-pmap derives
    /// them.
    public var credentials: TrustedCredentials?
    /// Set if the volume only serves a snapshot. Such volumes are omitted from volume lists.
    public var snapshot: ServedSnapshot?
    /// True if the user created the volume with node names rather than addresses. This affects only
    /// how bricks are displayed, so an older version may drop it.
    public var showsNodeNames: Bool?

    public init(
        id: VolumeID, name: VolumeName, state: VolumeState, generation: Int, bricksCount: Int,
        digest: String
    ) {
        schema = 1
        self.id = id
        self.name = name
        volfileName = name
        self.state = state
        self.generation = generation
        self.bricksCount = bricksCount
        self.digest = digest
        startRequests = 0
        metadata = [:]
    }
}

/// A snapshot that clients can mount.
public struct ServedSnapshot: Hashable, Sendable, Codable {
    public var name: VolumeName
    public var id: VolumeID
    /// The volume that it was taken of.
    public var origin: VolumeID

    /// Clients request the snapshot by this prefix followed by its name.
    public static let prefix = "snaps/"

    public init(name: VolumeName, id: VolumeID, origin: VolumeID) {
        self.name = name
        self.id = id
        self.origin = origin
    }
}

/// A complete volume: its head, its options and the topology that the head refers to.
public struct Volume: Hashable, Sendable {
    public var head: VolumeHead
    public var topology: Topology
    /// Set options only, by GD1's key (`performance.cache-size`) or, where GD1 has none, by
    /// `<category>/<xlator>.<option>`; values are canonical.
    public var options: [String: String]
    /// Uses the same keys as `options`.
    public var spellings: [String: OptionSpelling] = [:]

    public init(head: VolumeHead, topology: Topology, options: [String: String]) {
        self.head = head
        self.topology = topology
        self.options = options
    }

    public var id: VolumeID { head.id }
    public var name: VolumeName { head.name }
    public var allNames: [VolumeName] { [name] + (head.formerNames ?? []) }

    /// Indices of the bricks that are being drained, or are drained and can be removed.
    public var leaving: Set<Int> {
        Set((head.tasks ?? [:]).values.filter { !$0.isStopped }.flatMap { $0.leaving ?? [] })
    }

    /// The number of times that quota was enabled. GlusterFS includes it in the names of the quota
    /// xattrs, and the quota feature uses it as its task ID.
    public var quotaVersion: Int { head.tasks?["quota"].flatMap { Int($0.id) } ?? 0 }

    /// Whether GlusterFS may have written quota xattrs on the volume's files.
    public var hasQuotaXattrs: Bool { head.tasks?["quota"] != nil }

    /// Records that the volume's files were copied from `other`, including their quota xattrs. The
    /// xattrs are removed while quota is disabled.
    public mutating func takeQuotaNotes(of other: Volume) {
        guard let task = other.head.tasks?["quota"] else { return }
        head.tasks = (head.tasks ?? [:]).merging(["quota": task]) { $1 }
    }

    /// Whether the brick should be running.
    public func isUp(_ brick: Brick) -> Bool {
        head.state == .started && head.resetting?.contains(brick.index) != true
    }

    /// An index that no current or former brick has used, including the thin arbiter.
    public var nextIndex: Int {
        let spare = topology.thinArbiter == nil ? 0 : 1
        let end = (topology.bricks.map(\.index).max() ?? -1) + 1 + spare
        return max(end, head.nextIndex ?? 0)
    }

    public func bricks(of peer: PeerID) -> [Brick] { topology.bricks.filter { $0.peer == peer } }

    /// Returns the node's bricks, including the thin arbiter if the node hosts it.
    public func allBricks(of peer: PeerID) -> [Brick] {
        topology.allBricks.filter { $0.peer == peer }
    }
}

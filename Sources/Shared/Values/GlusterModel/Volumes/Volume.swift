/// A volume's life: created, started, stopped (GD1 status 0, 1, 2).
public enum VolumeState: String, Sendable, Codable {
    case created, started, stopped
}

/// The small, changing part of a volume: stored at `volumes/<id>/head`. One transaction on it
/// commits a new topology, starts or stops the volume.
public struct VolumeHead: Hashable, Sendable, Codable {
    public var schema: Int
    public var id: VolumeID
    public var name: VolumeName
    /// The V of every xlator and volfile name; the name at creation, whatever the volume is called
    /// later, because xattrs on the bricks carry it.
    public var volfileName: VolumeName
    /// What it was called before. Clients still get it by these names, so no other volume can have
    /// them.
    public var formerNames: [VolumeName]?
    public var state: VolumeState
    /// The topology in force: `volumes/<id>/gen/<generation>/…`.
    public var generation: Int
    /// Bricks in that generation; a reader that finds fewer ignores the generation.
    public var bricksCount: Int
    /// Hex SHA-256 of the generation's canonical JSON, so that a torn generation is never used.
    public var digest: String
    /// Raised by `start --force`: bricks that gave up try again.
    public var startRequests: Int
    public var metadata: [String: String]
    /// The last task of each kind of daemon, whether done or not.
    public var tasks: [String: VolumeTask]?
    /// The index of the next brick, where the last one that was in use is no longer a brick; see
    /// ``Volume/nextIndex``.
    public var nextIndex: Int?
    /// Indices of the bricks that are kept stopped while their disks are worked on.
    public var resetting: [Int]?
    /// Indices of replicas that have not healed yet, and that would be a write quorum without the
    /// rest of their set (``Volume/raisedQuorum(of:)``).
    public var unhealed: [Int]?
    /// Those that its clients and bricks had under glusterd; nil: gd2-pmap derives them.
    public var credentials: TrustedCredentials?
    /// Such a volume only serves a snapshot. Lists of volumes leave it out.
    public var snapshot: ServedSnapshot?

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

    /// Clients ask for it by this and its name.
    public static let prefix = "snaps/"

    public init(name: VolumeName, id: VolumeID, origin: VolumeID) {
        self.name = name
        self.id = id
        self.origin = origin
    }
}

/// A volume as its readers see it: head, options and the topology that the head names.
public struct Volume: Hashable, Sendable {
    public var head: VolumeHead
    public var topology: Topology
    /// Set options only, by GD1's key (`performance.cache-size`) or, where GD1 has none, by
    /// `<category>/<xlator>.<option>`; values are canonical.
    public var options: [String: String]
    /// By the keys of `options`.
    public var spellings: [String: OptionSpelling] = [:]

    public init(head: VolumeHead, topology: Topology, options: [String: String]) {
        self.head = head
        self.topology = topology
        self.options = options
    }

    public var id: VolumeID { head.id }
    public var name: VolumeName { head.name }
    public var allNames: [VolumeName] { [name] + (head.formerNames ?? []) }

    /// Indices of the bricks that are being emptied, or are empty and can be removed.
    public var leaving: Set<Int> {
        Set((head.tasks ?? [:]).values.filter { !$0.isStopped }.flatMap { $0.leaving ?? [] })
    }

    /// How often quota was turned on: what GlusterFS notes at files for it bears this number. The
    /// quota feature's task has it as its id.
    public var quotaVersion: Int { head.tasks?["quota"].flatMap { Int($0.id) } ?? 0 }

    /// Whether GlusterFS has noted anything at the volume's files for quota.
    public var hasQuotaNotes: Bool { head.tasks?["quota"] != nil }

    /// For a volume whose files are copies of another's, and brought such notes along. While quota
    /// is off, they are removed.
    public mutating func takeQuotaNotes(of other: Volume) {
        guard let task = other.head.tasks?["quota"] else { return }
        head.tasks = (head.tasks ?? [:]).merging(["quota": task]) { $1 }
    }

    /// Whether the brick is to run.
    public func isUp(_ brick: Brick) -> Bool {
        head.state == .started && head.resetting?.contains(brick.index) != true
    }

    /// No brick, thin arbiter's included, has or had it.
    public var nextIndex: Int {
        let spare = topology.thinArbiter == nil ? 0 : 1
        let end = (topology.bricks.map(\.index).max() ?? -1) + 1 + spare
        return max(end, head.nextIndex ?? 0)
    }

    public func bricks(of peer: PeerID) -> [Brick] { topology.bricks.filter { $0.peer == peer } }

    /// With the thin arbiter, where that is this peer's.
    public func allBricks(of peer: PeerID) -> [Brick] {
        topology.allBricks.filter { $0.peer == peer }
    }
}

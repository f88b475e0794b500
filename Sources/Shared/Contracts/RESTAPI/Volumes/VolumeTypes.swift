/// The configuration of a volume.
///
/// Follows `VolumeInfo` in GlusterD2's pkg/api, which has no `typed-options` or `thin-arbiter`.
public struct VolumeInfo: Hashable, Sendable, Codable {
    /// Layout of a volume. The `Distributed-` layouts have more than one subvolume.
    public enum Kind: String, Hashable, Sendable, Codable, CaseIterable {
        case distribute = "Distribute"
        case replicate = "Replicate"
        case disperse = "Disperse"
        case distributedReplicate = "Distributed-Replicate"
        case distributedDisperse = "Distributed-Disperse"
    }

    /// State of a volume. `Created` means that it has never been started.
    public enum State: String, Hashable, Sendable, Codable, CaseIterable {
        case created = "Created"
        case started = "Started"
        case stopped = "Stopped"
    }

    /// ID of the volume.
    public var id: String
    /// Name of the volume.
    public var name: String
    /// Names that the volume had before. Absent if it was never renamed.
    public var formerNames: [String]?
    /// Layout of the volume.
    public var type: Kind
    /// Always `tcp`.
    public var transport: String
    /// Number of subvolumes.
    public var distributeCount: Int
    /// Number of data replicas in each subvolume, not counting the arbiter. 1 if not replicated.
    public var replicaCount: Int
    /// 1 if each subvolume has an arbiter. Absent otherwise.
    public var arbiterCount: Int?
    /// Number of bricks in each subvolume. Absent unless the volume is dispersed.
    public var disperseCount: Int?
    /// Number of data bricks in each subvolume. Absent unless the volume is dispersed.
    public var disperseDataCount: Int?
    /// Number of bricks that each subvolume can lose. Absent unless the volume is dispersed.
    public var disperseRedundancyCount: Int?
    /// Whether the volume is started.
    public var state: State
    /// The options that are set, by name, with normalized values.
    public var options: [String: String]
    /// Original spellings of normalized values, such as `enable` for `on`. Absent if none differ.
    public var typedOptions: [String: String]?
    /// The subvolumes, in order.
    public var subvols: [Subvol]
    /// The thin arbiter. Absent if the volume has none.
    public var thinArbiter: ThinArbiterInfo?
    /// User-defined keys and values.
    public var metadata: [String: String]
    /// Always empty. Use `GET /v1/snapshots` to list snapshots.
    public var snapList: [String]
    /// Usable size in bytes. Absent unless the volume was created by size.
    public var capacity: UInt64?

    public init(
        id: String, name: String, type: Kind, state: State, subvols: [Subvol]
    ) {
        self.id = id
        self.name = name
        self.type = type
        self.state = state
        self.subvols = subvols
        transport = "tcp"
        distributeCount = subvols.count
        replicaCount = subvols.first?.replicaCount ?? 1
        arbiterCount = subvols.first.flatMap { $0.arbiterCount == 0 ? nil : $0.arbiterCount }
        disperseCount = subvols.first.flatMap { $0.disperseCount == 0 ? nil : $0.disperseCount }
        disperseDataCount = subvols.first?.disperseDataCount
        disperseRedundancyCount = subvols.first?.disperseRedundancyCount
        options = [:]
        metadata = [:]
        snapList = []
    }

    enum CodingKeys: String, CodingKey {
        case id, name, type, transport, state, options, subvols, metadata, capacity
        case distributeCount = "distribute-count"
        case replicaCount = "replica-count"
        case arbiterCount = "arbiter-count"
        case disperseCount = "disperse-count"
        case disperseDataCount = "disperse-data-count"
        case disperseRedundancyCount = "disperse-redundancy-count"
        case formerNames = "former-names"
        case snapList = "snap-list"
        case typedOptions = "typed-options"
        case thinArbiter = "thin-arbiter"
    }
}

extension VolumeInfo {
    /// The field with the current name, in the 404 error for a former name.
    public static let renamedField = "renamed-to"
}

/// The location of a volume's thin arbiter.
public struct ThinArbiterInfo: Hashable, Sendable, Codable {
    /// Host of the thin arbiter, as named in volfiles.
    public var host: String
    /// Path of the thin arbiter's directory.
    public var path: String
    /// ID of the peer. Absent if the host is outside the cluster, so gd2 does not run the arbiter.
    public var peerID: String?
    /// Name of the peer. Present if the volume was created with names rather than addresses.
    public var nodeName: String?

    public init(host: String, path: String, peerID: String?) {
        self.host = host
        self.path = path
        self.peerID = peerID
    }

    enum CodingKeys: String, CodingKey {
        case host, path
        case peerID = "peer-id"
        case nodeName = "node-name"
    }
}

/// A subvolume: a set of bricks that hold the same files.
public struct Subvol: Hashable, Sendable, Codable {
    /// Layout of a subvolume.
    public enum Kind: String, Hashable, Sendable, Codable, CaseIterable {
        case distribute = "Distribute"
        case replicate = "Replicate"
        case disperse = "Disperse"
    }

    /// Name of the subvolume, such as `gv0-replicate-0`.
    public var name: String
    /// Layout of the subvolume.
    public var type: Kind
    /// The bricks, in order.
    public var bricks: [BrickInfo]
    /// Number of data replicas, not counting the arbiter. 1 if not replicated.
    public var replicaCount: Int
    /// 1 if the subvolume has an arbiter, otherwise 0.
    public var arbiterCount: Int
    /// Number of bricks if the subvolume is dispersed, otherwise 0.
    public var disperseCount: Int
    /// Number of data bricks. Absent unless the subvolume is dispersed.
    public var disperseDataCount: Int?
    /// Number of bricks that the subvolume can lose. Absent unless it is dispersed.
    public var disperseRedundancyCount: Int?

    public init(name: String, type: Kind, bricks: [BrickInfo]) {
        self.name = name
        self.type = type
        self.bricks = bricks
        replicaCount = 1
        arbiterCount = 0
        disperseCount = 0
    }

    enum CodingKeys: String, CodingKey {
        case name, type, bricks
        case replicaCount = "replica-count"
        case arbiterCount = "arbiter-count"
        case disperseCount = "disperse-count"
        case disperseDataCount = "disperse-data-count"
        case disperseRedundancyCount = "disperse-redundancy-count"
    }
}

/// The configuration of a brick.
public struct BrickInfo: Hashable, Sendable, Codable {
    /// Type of a brick. Only a `Brick` holds the contents of files.
    public enum Kind: String, Hashable, Sendable, Codable, CaseIterable {
        case brick = "Brick"
        case arbiter = "Arbiter"
        case thinArbiter = "Thin-Arbiter"
    }

    /// ID of the brick.
    public var id: String
    /// Absolute path of the brick's directory.
    public var path: String
    /// ID of the brick's volume.
    public var volumeID: String
    /// Name of the brick's volume.
    public var volumeName: String
    /// ID of the brick's peer.
    public var peerID: String
    /// Host name or address of the peer, usually its first address.
    public var host: String
    /// Whether the brick holds data or is an arbiter.
    public var type: Kind
    /// Name of the peer. Present if the volume was created with names rather than addresses.
    public var nodeName: String?

    /// The host as the user typed it, for display. Use `host` to connect.
    public var shownHost: String { nodeName ?? host }

    public init(
        id: String, path: String, volumeID: String, volumeName: String, peerID: String,
        host: String, type: Kind
    ) {
        self.id = id
        self.path = path
        self.volumeID = volumeID
        self.volumeName = volumeName
        self.peerID = peerID
        self.host = host
        self.type = type
    }

    enum CodingKeys: String, CodingKey {
        case id, path, host, type
        case nodeName = "node-name"
        case volumeID = "volume-id"
        case volumeName = "volume-name"
        case peerID = "peer-id"
    }
}

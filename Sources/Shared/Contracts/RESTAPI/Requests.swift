/// A request to create a volume from existing directories (`subvols`) or on devices (`size`).
///
/// Follows GlusterD2, which has no `device-tags` and takes the thin arbiter as an option.
public struct VolCreateReq: Hashable, Sendable, Codable {
    /// Name of the volume: up to 220 letters, digits, `-` and `_`.
    public var name: String
    /// Only `tcp`, the default, is supported.
    public var transport: String?
    /// The subvolumes, all of the same type and size. Required unless `size` is set.
    public var subvols: [SubvolReq]?
    /// Imply all `flags`, and allow several bricks of a subvolume on one node or in one zone.
    public var force: Bool?
    /// Thin arbiter as `HOST:/PATH`. Only for volumes with two replicas and no arbiter.
    public var thinArbiter: String?
    /// User-defined keys and values, up to 4 KiB in total. Keys must not begin with `_`.
    public var metadata: [String: String]?
    /// Overrides for the checks of brick directories: `reuse-bricks`, `allow-root-dir`,
    /// `allow-mount-as-brick` and `create-brick-dir`.
    public var flags: [String: Bool]?
    /// Volume options to set, by name.
    public var options: [String: String]?
    /// Ignored. Accepted for compatibility with GlusterD2.
    public var allowAdvancedOptions: Bool?
    /// Ignored. Accepted for compatibility with GlusterD2.
    public var allowExperimentalOptions: Bool?
    /// Ignored. Accepted for compatibility with GlusterD2.
    public var allowDeprecatedOptions: Bool?
    /// Usable size in bytes. If above 0, gd2 creates the bricks on its devices. In the fields that
    /// apply only with `size`, 0 is the same as absent.
    public var size: UInt64?
    /// With `size`: maximum size of a brick, in bytes.
    public var maxBrickSize: UInt64?
    /// With `size`: number of subvolumes. Defaults to the fewest that fit on the devices.
    public var distribute: Int?
    /// With `size`: number of data replicas in each subvolume.
    public var replica: Int?
    /// With `size`: 1 adds an arbiter to each subvolume of two replicas.
    public var arbiter: Int?
    /// With `size`: number of bricks in each dispersed subvolume.
    public var disperse: Int?
    /// With `size`: number of data bricks in each dispersed subvolume.
    public var disperseData: Int?
    /// With `size`: number of redundancy bricks in each dispersed subvolume.
    public var disperseRedundancy: Int?
    /// With `size`: expected file size in bytes, used to size arbiters. Defaults to 65536.
    public var averageFileSize: UInt64?
    /// With `size`: use only devices that support snapshots.
    public var snapshot: Bool?
    /// With `snapshot`: space to reserve, as a multiple of the brick size, from 1 (default) to 100.
    public var snapshotReserveFactor: Double?
    /// With `size`: place bricks only on these peers.
    public var limitPeers: [String]?
    /// With `size`: place bricks only in these zones.
    public var limitZones: [String]?
    /// With `size`: place no bricks on these peers.
    public var excludePeers: [String]?
    /// With `size`: place no bricks in these zones.
    public var excludeZones: [String]?
    /// With `size`: use only devices of this type: `lvm`, `btrfs`, `zfs`, `xfs` or `loop`.
    public var provisioner: String?
    /// With `size`: use only devices that have all of these tags.
    public var deviceTags: [String]?

    public init(name: String, subvols: [SubvolReq]) {
        self.name = name
        self.subvols = subvols
    }

    enum CodingKeys: String, CodingKey {
        case name, transport, subvols, force, metadata, flags, options, size
        case distribute, replica, arbiter, disperse, snapshot, provisioner
        case maxBrickSize = "max-brick-size"
        case disperseData = "disperse-data"
        case disperseRedundancy = "disperse-redundancy"
        case averageFileSize = "average-file-size"
        case snapshotReserveFactor = "snapshot-reserve-factor"
        case limitPeers = "limit-peers"
        case limitZones = "limit-zones"
        case excludePeers = "exclude-peers"
        case excludeZones = "exclude-zones"
        case deviceTags = "device-tags"
        case thinArbiter = "thin-arbiter"
        case allowAdvancedOptions = "allow-advanced-options"
        case allowExperimentalOptions = "allow-experimental-options"
        case allowDeprecatedOptions = "allow-deprecated-options"
    }
}

/// One subvolume of a new volume.
public struct SubvolReq: Hashable, Sendable, Codable {
    /// `distribute`, `replicate` or `disperse`.
    public var type: String
    /// The bricks. If the subvolume has an arbiter, it is the last brick.
    public var bricks: [BrickReq]
    /// Number of data replicas, not counting the arbiter. Defaults to the number of data bricks.
    public var replica: Int?
    /// 1 if the subvolume has an arbiter, which requires two replicas. Defaults to 0.
    public var arbiter: Int?
    /// Number of bricks in a dispersed subvolume. Derived from the other fields if absent.
    public var disperseCount: Int?
    /// Number of data bricks in a dispersed subvolume. Derived from the other fields if absent.
    public var disperseData: Int?
    /// Number of bricks that a dispersed subvolume can lose. Chosen automatically if absent.
    public var disperseRedundancy: Int?

    public init(type: String, bricks: [BrickReq]) {
        self.type = type
        self.bricks = bricks
    }

    enum CodingKeys: String, CodingKey {
        case type, bricks, replica, arbiter
        case disperseCount = "disperse-count"
        case disperseData = "disperse-data"
        case disperseRedundancy = "disperse-redundancy"
    }
}

/// The location of a brick.
public struct BrickReq: Hashable, Sendable, Codable {
    /// Ignored, because a brick's position determines whether it is an arbiter.
    public var type: String?
    /// ID, name or address of the brick's peer, or `localhost`.
    public var peerid: String
    /// Absolute path of the brick's directory.
    public var path: String

    public init(peerid: String, path: String, type: String? = nil) {
        self.peerid = peerid
        self.path = path
        self.type = type
    }
}

/// A request to start a volume.
public struct VolumeStartReq: Hashable, Sendable, Codable {
    /// If the volume is already started, start its offline bricks instead of failing.
    public var forceStartBricks: Bool?

    public init(forceStartBricks: Bool? = nil) { self.forceStartBricks = forceStartBricks }

    enum CodingKeys: String, CodingKey { case forceStartBricks = "force-start-bricks" }
}

/// A request to stop a volume.
public struct VolumeStopReq: Hashable, Sendable, Codable {
    /// Ignored.
    public var force: Bool?

    public init(force: Bool? = nil) { self.force = force }
}

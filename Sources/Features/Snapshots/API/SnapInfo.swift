public import RESTAPI

/// A request to take a snapshot of a volume.
///
/// Follows GlusterD2, which has no `keep`.
public struct SnapCreateReq: Hashable, Sendable, Codable {
    /// Name or ID of the volume.
    public var volume: String
    /// Name of the snapshot.
    public var name: String
    /// Append the current time to the name, as in `nightly_GMT_2026_01_31_23_59_59`.
    public var hasTimestamp: Bool?
    /// Free text to store with the snapshot.
    public var description: String?
    /// With `timestamp`: keep only this many of the newest snapshots with this name, 1 to 256.
    public var keep: Int?

    public init(
        volume: String, name: String, hasTimestamp: Bool? = nil, description: String? = nil,
        keep: Int? = nil
    ) {
        self.volume = volume
        self.name = name
        self.hasTimestamp = hasTimestamp
        self.description = description
        self.keep = keep
    }

    enum CodingKeys: String, CodingKey {
        case volume = "volname"
        case name = "snapname"
        case hasTimestamp = "timestamp"
        case description
        case keep
    }
}

/// A request to restore a volume from a snapshot. It has no fields.
public struct SnapRestoreReq: Hashable, Sendable, Codable {
    public init() {}
}

/// A request to create a volume from a snapshot.
public struct SnapCloneReq: Hashable, Sendable, Codable {
    /// Name of the new volume.
    public var name: String
    /// Metadata of the new volume. If absent, it has the snapshot's metadata.
    public var metadata: [String: String]?

    public init(name: String, metadata: [String: String]? = nil) {
        self.name = name
        self.metadata = metadata
    }

    enum CodingKeys: String, CodingKey {
        case name = "clonename"
        case metadata
    }
}

/// A snapshot of a volume.
///
/// Follows GlusterD2.
public struct SnapInfo: Hashable, Sendable, Codable {
    /// The snapshot as a volume: its name, the options when it was taken, and the locations of its
    /// brick copies. The `state` is `Started` while the snapshot is active.
    public var info: VolumeInfo
    /// Name of the volume that the snapshot was taken of.
    public var volume: String
    /// The text that was stored with the snapshot. Empty if there is none.
    public var description: String
    /// Creation time (RFC 3339, UTC).
    public var createdAt: String
    /// Describes the brick copies that are missing or cannot be checked. Present only in lists.
    public var warning: String?

    public init(info: VolumeInfo, volume: String, description: String, createdAt: String) {
        self.info = info
        self.volume = volume
        self.description = description
        self.createdAt = createdAt
    }

    enum CodingKeys: String, CodingKey {
        case info = "snapinfo"
        case volume = "parentname"
        case description
        case createdAt = "created-at"
        case warning
    }
}

/// The snapshots of one volume.
public struct SnapList: Hashable, Sendable, Codable {
    /// Name of the volume.
    public var volume: String
    /// The snapshots, oldest first.
    public var snapshots: [SnapInfo]

    public init(volume: String, snapshots: [SnapInfo]) {
        self.volume = volume
        self.snapshots = snapshots
    }

    enum CodingKeys: String, CodingKey {
        case volume = "parentname"
        case snapshots = "snaps"
    }
}

public import RESTAPI

/// Body of `POST /v1/snapshots`, with GD2's fields.
public struct SnapCreateReq: Hashable, Sendable, Codable {
    public var volume: String
    public var name: String
    /// Whether the moment is added to the name: `nightly_GMT_2026_01_31_23_59_59`.
    public var hasTimestamp: Bool?
    public var description: String?
    /// gd2's own. With `timestamp`: how many of the volume's snapshots of that name are kept; older
    /// ones are deleted once the new one is taken.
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

/// Body of `POST /v1/snapshots/{snapshot}/restore`, which may be absent.
public struct SnapRestoreReq: Hashable, Sendable, Codable {
    public init() {}
}

/// Body of `POST /v1/snapshots/{snapshot}/clone`.
public struct SnapCloneReq: Hashable, Sendable, Codable {
    /// Of the new volume.
    public var name: String

    public init(name: String) { self.name = name }

    enum CodingKeys: String, CodingKey { case name = "clonename" }
}

/// A snapshot, with GD2's fields.
public struct SnapInfo: Hashable, Sendable, Codable {
    /// The snapshot as a volume: its name, the options of that moment, and where the copies of
    /// bricks are.
    public var info: VolumeInfo
    /// The name of the volume that it was taken of.
    public var volume: String
    public var description: String
    /// RFC 3339.
    public var createdAt: String
    /// Describes the copies that are missing or cannot be checked. Set only in lists.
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

/// The snapshots of one volume, the oldest first: `GET /v1/snapshots` has one for each volume.
public struct SnapList: Hashable, Sendable, Codable {
    public var volume: String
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

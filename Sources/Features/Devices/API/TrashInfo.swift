/// The contents of the trash, which holds removed bricks that gd2 created.
public struct TrashInfo: Hashable, Sendable, Codable {
    /// A brick in the trash.
    public struct Brick: Hashable, Sendable, Codable {
        /// Name of the volume that the brick belonged to.
        public var volume: String
        /// ID of the volume that the brick belonged to.
        public var volumeID: String
        /// The brick, as `NODE:/PATH`.
        public var brick: String
        /// Size of the brick, in bytes.
        public var size: UInt64
        /// When the brick was moved to the trash (Unix time, in seconds).
        public var since: Int64
        /// When the brick's retention ends (Unix time, in seconds).
        public var expires: Int64?
        /// True if the volume was deleted, false if only this brick was replaced or removed.
        public var volumeDeleted: Bool

        public init(
            volume: String, volumeID: String, brick: String, size: UInt64, since: Int64,
            volumeDeleted: Bool
        ) {
            (self.volume, self.volumeID, self.brick) = (volume, volumeID, brick)
            (self.size, self.since, self.volumeDeleted) = (size, since, volumeDeleted)
        }

        enum CodingKeys: String, CodingKey {
            case volume, brick, size, since, expires
            case volumeID = "volume-id"
            case volumeDeleted = "volume-deleted"
        }
    }

    /// The bricks in the trash.
    public var bricks: [Brick]
    /// How long bricks stay in the trash, in seconds.
    public var keepSeconds: Int
    /// Names of the nodes that did not respond. Their bricks are missing from `bricks`.
    public var unreachable: [String]

    public init(bricks: [Brick], keepSeconds: Int, unreachable: [String]) {
        (self.bricks, self.keepSeconds, self.unreachable) = (bricks, keepSeconds, unreachable)
    }

    enum CodingKeys: String, CodingKey {
        case bricks, unreachable
        case keepSeconds = "keep-seconds"
    }
}

/// The settings of the trash.
public struct TrashConfig: Hashable, Sendable, Codable {
    /// How long bricks stay in the trash, in seconds, from 0 to 365 days.
    public var keepSeconds: Int

    public init(keepSeconds: Int) { self.keepSeconds = keepSeconds }

    enum CodingKeys: String, CodingKey { case keepSeconds = "keep-seconds" }
}

/// A request to delete bricks in the trash permanently.
public struct TrashEmptyReq: Hashable, Sendable, Codable {
    /// Name or ID of the volume whose bricks are deleted. If absent, the whole trash is emptied.
    public var volume: String?

    public init(volume: String? = nil) { self.volume = volume }
}

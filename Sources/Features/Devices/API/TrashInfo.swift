/// `GET /v1/trash`.
public struct TrashInfo: Hashable, Sendable, Codable {
    public struct Brick: Hashable, Sendable, Codable {
        public var volume: String
        public var volumeID: String
        /// `NODE:PATH`.
        public var brick: String
        public var size: UInt64
        /// When the brick was moved to the trash, in seconds since 1970.
        public var since: Int64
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
            case volume, brick, size, since
            case volumeID = "volume-id"
            case volumeDeleted = "volume-deleted"
        }
    }

    public var bricks: [Brick]
    public var keepSeconds: Int
    /// Nodes that did not respond, and whose bricks are therefore missing from the list.
    public var unreachable: [String]

    public init(bricks: [Brick], keepSeconds: Int, unreachable: [String]) {
        (self.bricks, self.keepSeconds, self.unreachable) = (bricks, keepSeconds, unreachable)
    }

    enum CodingKeys: String, CodingKey {
        case bricks, unreachable
        case keepSeconds = "keep-seconds"
    }
}

/// `POST /v1/trash/config`.
public struct TrashConfig: Hashable, Sendable, Codable {
    /// How long bricks stay in the trash.
    public var keepSeconds: Int

    public init(keepSeconds: Int) { self.keepSeconds = keepSeconds }

    enum CodingKeys: String, CodingKey { case keepSeconds = "keep-seconds" }
}

/// `POST /v1/trash/empty`.
public struct TrashEmptyReq: Hashable, Sendable, Codable {
    /// A volume's name or ID; nil empties the whole trash.
    public var volume: String?

    public init(volume: String? = nil) { self.volume = volume }
}

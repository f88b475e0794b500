/// `POST /v1/volumes/{volume}/replacebrick`. GD2's fields; not in GD2: those that begin with
/// `dst-`, and `fence`.
public struct ReplaceBrickReq: Hashable, Sendable, Codable {
    /// The brick that goes: its peer by id, name or address, and its path.
    public var oldPeer: String
    public var oldPath: String
    /// Where the new one is to be. Without a path, gd2 makes it as it made the old one: on
    /// `newDevice` of `newPeer`, or where it fits.
    public var newPeer: String?
    public var newPath: String?
    public var newDevice: String?
    public var limitPeers: [String]?
    public var limitZones: [String]?
    public var excludePeers: [String]?
    public var excludeZones: [String]?
    /// What the flags allow, and two bricks of a set on one host.
    public var force: Bool?
    public var flags: [String: Bool]?
    /// Peers, by id, name or address, of which the caller says that no client gets anything from
    /// them before they have seen the change.
    public var fence: [String]?
    /// Replace the brick even if files may be lost. A dry run lists the loss.
    public var discardData: Bool?
    /// The old brick's disk is dead: give up its changes if it cannot be examined.
    public var failed: Bool?
    /// For a dry run before the new node has joined: check only that the old brick may leave.
    public var sourceOnly: Bool?

    public init(oldPeer: String, oldPath: String, newPeer: String?, newPath: String?) {
        self.oldPeer = oldPeer
        self.oldPath = oldPath
        self.newPeer = newPeer
        self.newPath = newPath
    }

    enum CodingKeys: String, CodingKey {
        case force, flags, fence, failed
        case discardData = "discard-data"
        case sourceOnly = "src-only"
        case oldPeer = "src-peerid"
        case oldPath = "src-brickpath"
        case newPeer = "dst-peerid"
        case newPath = "dst-brickpath"
        case newDevice = "dst-device"
        case limitPeers = "limit-peers"
        case limitZones = "limit-zones"
        case excludePeers = "exclude-peers"
        case excludeZones = "exclude-zones"
    }
}

/// That a volume was changed though a peer was out of reach, which it has not seen yet.
public struct FenceInfo: Hashable, Sendable, Codable {
    public var volume: String
    public var volumeID: String
    /// Of the volume's topology; the peer has to have seen it, or a later one.
    public var generation: Int
    /// Who said that no client gets anything from the peer, and the job that made the change.
    public var by: String
    public var job: String
    /// Time in UTC (RFC 3339).
    public var since: String

    public init(
        volume: String, volumeID: String, generation: Int, by: String, job: String, since: String
    ) {
        self.volume = volume
        self.volumeID = volumeID
        self.generation = generation
        self.by = by
        self.job = job
        self.since = since
    }

    enum CodingKeys: String, CodingKey {
        case volume, generation, by, job, since
        case volumeID = "volume-id"
    }
}

/// `POST /v1/volumes/{volume}/resetbrick`, and `…/start` and `…/stop`, which GD2 has not.
public struct ResetBrickReq: Hashable, Sendable, Codable {
    /// The brick, by its peer's id, name or address, and its path.
    public var brick: BrickReq
    /// The same again, as gluster wants it; another one is refused.
    public var newBrick: BrickReq?
    /// What the flags allow, and that files are unreachable while the brick is stopped.
    public var force: Bool?
    /// Reset the brick even if files may be lost. A dry run lists the loss.
    public var discardData: Bool?
    public var flags: [String: Bool]?

    public init(brick: BrickReq) { self.brick = brick }

    enum CodingKeys: String, CodingKey {
        case brick, force, flags
        case newBrick = "new-brick"
        case discardData = "discard-data"
    }
}

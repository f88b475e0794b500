/// A request to replace a brick, or to record that it was moved.
///
/// Follows GlusterD2, which has no `dst-` fields and no `fence`.
public struct ReplaceBrickReq: Hashable, Sendable, Codable {
    /// ID, name or address of the old brick's peer.
    public var oldPeer: String
    /// Path of the old brick.
    public var oldPath: String
    /// ID, name or address of the new brick's peer. Optional if gd2 creates the new brick.
    public var newPeer: String?
    /// Path of the new brick. If gd2 created the old brick, omit it to have gd2 create the new one.
    public var newPath: String?
    /// The device of `dst-peerid` on which gd2 creates the new brick. If absent, gd2 chooses one.
    public var newDevice: String?
    /// If gd2 creates the new brick, place it only on one of these peers.
    public var limitPeers: [String]?
    /// If gd2 creates the new brick, place it only in one of these zones.
    public var limitZones: [String]?
    /// If gd2 creates the new brick, do not place it on these peers.
    public var excludePeers: [String]?
    /// If gd2 creates the new brick, do not place it in these zones.
    public var excludeZones: [String]?
    /// Imply all `flags`, and allow several bricks of a subvolume on one node.
    public var force: Bool?
    /// Overrides for the checks of brick directories, as when creating a volume.
    public var flags: [String: Bool]?
    /// Unreachable peers to fence, by ID, name or address. The caller guarantees that they serve no
    /// clients until they have seen the change.
    public var fence: [String]?
    /// Replace the brick even if files may be lost. A dry run lists the loss.
    public var discardData: Bool?
    /// The old brick's disk has failed: discard its changes if it cannot be examined.
    public var failed: Bool?
    /// In a dry run before the new node has joined, check only that the old brick can be removed.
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

/// A change to a volume's bricks that a fenced peer has not seen yet.
public struct FenceInfo: Hashable, Sendable, Codable {
    /// Name of the volume.
    public var volume: String
    /// ID of the volume.
    public var volumeID: String
    /// The fence is lifted when the peer has seen this generation of the volume's topology.
    public var generation: Int
    /// The user who fenced the peer.
    public var by: String
    /// ID of the job that made the change.
    public var job: String
    /// When the peer was fenced (RFC 3339, UTC).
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

/// A request to start, cancel or finish the reset of a brick.
public struct ResetBrickReq: Hashable, Sendable, Codable {
    /// The brick to reset.
    public var brick: BrickReq
    /// Accepted for compatibility with `gluster`. If present, it must be the same as `brick`.
    public var newBrick: BrickReq?
    /// Imply all `flags`, and stop the brick even if files become unavailable.
    public var force: Bool?
    /// The brick's old disk has failed: discard any changes that only that disk had.
    public var failed: Bool?
    /// Reset the brick even if files may be lost. A dry run lists the loss.
    public var discardData: Bool?
    /// Overrides for the checks of brick directories, as when creating a volume.
    public var flags: [String: Bool]?

    public init(brick: BrickReq) { self.brick = brick }

    enum CodingKeys: String, CodingKey {
        case brick, force, flags, failed
        case newBrick = "new-brick"
        case discardData = "discard-data"
    }
}

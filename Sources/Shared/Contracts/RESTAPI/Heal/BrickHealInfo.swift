/// The entries on one brick that need healing.
///
/// Follows GlusterD2, which has no `unfilled`, `full-heal` or `unchecked`.
public struct BrickHealInfo: Hashable, Sendable, Codable {
    /// ID of the brick's peer.
    public var hostID: String
    /// The brick, as `HOST:/PATH`.
    public var name: String
    /// `Connected`, or the reason why the brick is unavailable.
    public var status: String
    /// Number of entries that need healing, or -1 if unknown. In a split-brain listing, only the
    /// entries in split-brain are counted.
    public var totalEntries: Int
    /// Number of entries that need healing, or -1 if unknown. Counting stops at 100,000.
    public var pendingEntries: Int
    /// Number of entries in split-brain. Absent if it was not determined.
    public var splitBrainEntries: Int?
    /// The first entries. Absent in summaries, and if the brick could not be examined.
    public var entries: [HealEntry]?
    /// True for a new brick until its first heal has finished.
    public var isUnfilled: Bool?
    /// True until a requested full heal has crawled this brick.
    public var hasFullHeal: Bool?
    /// True if the counts include every recently written file, because checking them took too long
    /// or failed.
    public var isUnchecked: Bool?
    /// Name of the peer. Present if the volume was created with names rather than addresses.
    public var nodeName: String?

    public static let connected = "Connected"
    public static let unknown = -1
    public static let countedMax = 100_000

    public init(hostID: String, name: String, status: String, entries: Int) {
        self.hostID = hostID
        self.name = name
        self.status = status
        totalEntries = entries
        pendingEntries = entries
    }

    /// True if the brick's node is reachable and the brick is online.
    public var isConnected: Bool { status == Self.connected }

    /// `name` with the host as the user typed it, for display.
    public var shownName: String {
        guard let nodeName, let path = name.firstRange(of: ":/") else { return name }
        return nodeName + name[path.lowerBound...]
    }

    /// The number of pending entries for display. A node stops counting at ``countedMax``.
    public var entriesText: String {
        pendingEntries < Self.countedMax ? "\(pendingEntries)" : "\(Self.countedMax) or more"
    }

    enum CodingKeys: String, CodingKey {
        case name, status
        case entries = "file-gfid"
        case splitBrainEntries = "entries-in-split-brain"
        case nodeName = "node-name"
        case hostID = "host-id"
        case isUnfilled = "unfilled"
        case hasFullHeal = "full-heal"
        case isUnchecked = "unchecked"
        case totalEntries = "total-entries"
        case pendingEntries = "entries-in-heal-pending"
    }
}

/// A file or directory that needs healing.
///
/// The keys `Filename` and `GfID` are GlusterD2's.
public struct HealEntry: Hashable, Sendable, Codable {
    /// Path from the root of the volume. Empty if unknown.
    public var path: String
    /// GFID of the file or directory.
    public var gfid: String
    /// True if the replicas conflict, so that an administrator must choose the source.
    public var isInSplitBrain: Bool?
    /// What prevents the heal. Absent if nothing does.
    public var reason: String?

    public init(path: String, gfid: String) {
        self.path = path
        self.gfid = gfid
    }

    enum CodingKeys: String, CodingKey {
        case path = "Filename"
        case gfid = "GfID"
        case isInSplitBrain = "split-brain"
        case reason
    }
}

/// The heal status of one volume.
public struct VolumeHealInfo: Hashable, Sendable, Codable {
    /// Name of the volume.
    public var volume: String
    /// The heal status of each brick.
    public var bricks: [BrickHealInfo]

    public init(volume: String, bricks: [BrickHealInfo]) {
        self.volume = volume
        self.bricks = bricks
    }
}

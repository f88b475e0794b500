/// What waits to be healed from one brick: GD2's answer to
/// `GET /v1/volumes/{volume}/info-summary/heal-info` is a list of them.
public struct BrickHealInfo: Hashable, Sendable, Codable {
    /// The peer's id.
    public var hostID: String
    /// `h1:/bricks/b1`
    public var name: String
    /// `Connected`, or why the brick's node did not say.
    public var status: String
    /// -1 where its node did not say.
    public var totalEntries: Int
    public var pendingEntries: Int
    /// Nil where it is not known.
    public var splitBrainEntries: Int?
    /// The first of them, where they were asked for.
    public var entries: [HealEntry]?
    /// True for a new brick until its first heal has finished. Not in GD2.
    public var isUnfilled: Bool?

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

    /// Whether its node answers and its process runs.
    public var isConnected: Bool { status == Self.connected }

    /// A node stops counting at ``countedMax``.
    public var entriesText: String {
        pendingEntries < Self.countedMax ? "\(pendingEntries)" : "\(Self.countedMax) or more"
    }

    enum CodingKeys: String, CodingKey {
        case name, status
        case entries = "file-gfid"
        case splitBrainEntries = "entries-in-split-brain"
        case hostID = "host-id"
        case isUnfilled = "unfilled"
        case totalEntries = "total-entries"
        case pendingEntries = "entries-in-heal-pending"
    }
}

/// A file or directory that waits to be healed.
public struct HealEntry: Hashable, Sendable, Codable {
    /// In the volume; empty where it is not known.
    public var path: String
    public var gfid: String
    /// No copy is the newest: somebody has to choose one.
    public var isInSplitBrain: Bool?
    /// Why it is not healed; nil: nothing is in the way. A clause.
    public var reason: String?

    public init(path: String, gfid: String) {
        self.path = path
        self.gfid = gfid
    }

    /// GD2's.
    enum CodingKeys: String, CodingKey {
        case path = "Filename"
        case gfid = "GfID"
        case isInSplitBrain = "split-brain"
        case reason
    }
}

/// An element of `GET /v1/heal-summary`. Not in GD2.
public struct VolumeHealInfo: Hashable, Sendable, Codable {
    public var volume: String
    public var bricks: [BrickHealInfo]

    public init(volume: String, bricks: [BrickHealInfo]) {
        self.volume = volume
        self.bricks = bricks
    }
}

/// The state, usage and heal backlog of a brick of a started volume.
public struct BrickHealthInfo: Hashable, Sendable, Codable {
    /// Name of the brick's node.
    public var node: String
    /// The brick's directory.
    public var path: String
    /// `online`, `offline`, `unreachable` if its node is, or `unknown`.
    public var state: String
    /// Why the brick is not online, if known.
    public var message: String?
    /// Size and usage of the brick's file system. Absent if unknown.
    public var size: SizeInfo?
    /// Number of entries that this brick lists for healing. Absent if unknown, or if the volume has
    /// no redundancy.
    public var healEntries: Int?
    /// True if the brick is new and has not finished its first heal.
    public var isUnfilled: Bool

    public init(node: String, path: String, state: String, isUnfilled: Bool) {
        self.node = node
        self.path = path
        self.state = state
        self.isUnfilled = isUnfilled
    }

    enum CodingKeys: String, CodingKey {
        case node, path, state, message, size
        case healEntries = "heal-entries"
        case isUnfilled = "unfilled"
    }
}

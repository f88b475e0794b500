/// The health and capacity of a volume.
public struct VolumeHealthInfo: Hashable, Sendable, Codable {
    /// ID of the volume.
    public var id: String
    /// Name of the volume.
    public var name: String
    /// `created`, `started` or `stopped`.
    public var state: String
    /// `healthy`, `degraded`, `read-only`, `unavailable`, or `unknown` if a brick could not be
    /// checked and no fault is known. Absent unless the volume is started.
    public var condition: String?
    /// Number of nodes that can still fail before a file becomes unavailable.
    public var toleratedFailures: Int?
    /// Usable size and usage. Absent unless an online brick in every set reported its usage.
    public var size: SizeInfo?
    /// When the volume will be full at the last week's rate of growth, in seconds since 1970.
    /// Absent if that is unknown or more than ten years away.
    public var fullAt: Int64?
    /// The volume's sets, such as `2 x replica 3`. Absent in doctor's response.
    public var layout: String?
    /// The bricks in the volume's order, with the thin arbiter last. Present only on request, and
    /// empty unless the volume is started.
    public var bricks: [BrickHealthInfo]?

    public init(id: String, name: String, state: String) {
        self.id = id
        self.name = name
        self.state = state
    }

    enum CodingKeys: String, CodingKey {
        case id, name, state, condition, size, layout, bricks
        case toleratedFailures = "tolerated-failures"
        case fullAt = "full-at"
    }
}

/// A request to rotate the logs of a volume's bricks.
public struct LogRotateReq: Hashable, Sendable, Codable {
    /// ID of the brick whose log to rotate. Defaults to all bricks.
    public var brickID: String?

    public init(brickID: String? = nil) { self.brickID = brickID }

    enum CodingKeys: String, CodingKey {
        case brickID = "brick-id"
    }
}

/// The result of rotating one brick's log.
public struct RotatedLogInfo: Hashable, Sendable, Codable {
    /// The brick, as `NODE:PATH`.
    public var brick: String
    /// New path of the old log on the brick's node. Absent if the log was not rotated.
    public var path: String?
    /// Why the log was not rotated. Absent on success.
    public var message: String?

    public init(brick: String, path: String? = nil, message: String? = nil) {
        self.brick = brick
        self.path = path
        self.message = message
    }
}

/// `POST /v1/former-volumes/{name}/attach` and `.../abandon`.
public struct AttachReq: Hashable, Sendable, Codable {
    /// Unreachable nodes to fence, as when replacing a brick.
    public var fence: [String]?
    /// Attach even if that gives up bricks.
    public var discardData: Bool?

    public init(fence: [String]? = nil, discardData: Bool? = nil) {
        (self.fence, self.discardData) = (fence, discardData)
    }

    enum CodingKeys: String, CodingKey {
        case fence
        case discardData = "discard-data"
    }

    /// The path prefix of both routes.
    public static let path = "/v1/former-volumes"
}

/// A request to attach or abandon a volume that is deleted, or missing or outdated in the store.
public struct AttachReq: Hashable, Sendable, Codable {
    /// Unreachable peers to fence, as when replacing a brick.
    public var fence: [String]?
    /// Attach the volume even if bricks and their files may be lost. Ignored when abandoning.
    public var discardData: Bool?
    /// Restore a deleted volume under this name, without its old names. Ignored when abandoning.
    public var newName: String?

    public init(fence: [String]? = nil, discardData: Bool? = nil) {
        (self.fence, self.discardData) = (fence, discardData)
    }

    enum CodingKeys: String, CodingKey {
        case fence
        case newName = "new-name"
        case discardData = "discard-data"
    }

    /// The path prefix of both routes.
    public static let path = "/v1/former-volumes"
}

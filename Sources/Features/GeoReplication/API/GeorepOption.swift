/// An option that is set for a session, in GD2's shape.
public struct GeorepOption: Hashable, Sendable, Codable {
    public var name: String
    public var value: String
    /// GD2's client shows only options for which both are true.
    public var configurable = true
    public var modified = true

    public init(name: String, value: String) {
        self.name = name
        self.value = value
    }
}

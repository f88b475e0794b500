/// An option of a session, in GD2's shape.
public struct GeorepOption: Hashable, Sendable, Codable {
    public var name: String
    public var value: String
    public var defaultValue: String
    public var configurable = true
    /// Whether it is set.
    public var modified: Bool

    /// `value`: nil if it is not set.
    public init(name: String, value: String?, defaultValue: String) {
        self.name = name
        self.value = value ?? defaultValue
        self.defaultValue = defaultValue
        modified = value != nil
    }

    enum CodingKeys: String, CodingKey {
        case name, value, configurable, modified
        case defaultValue = "default_value"
    }
}

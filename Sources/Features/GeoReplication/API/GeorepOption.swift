/// An option of a geo-replication session.
///
/// Follows GlusterD2.
public struct GeorepOption: Hashable, Sendable, Codable {
    /// Name of the option.
    public var name: String
    /// The value in effect.
    public var value: String
    /// The default value.
    public var defaultValue: String
    /// Always true, because only configurable options are listed.
    public var configurable = true
    /// True if the option is set explicitly.
    public var modified: Bool

    /// `value` is nil if the option is not set.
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

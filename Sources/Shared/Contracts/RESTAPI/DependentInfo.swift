/// Something that uses a volume, node or device.
public struct DependentInfo: Hashable, Sendable, Codable {
    /// The kind of dependent, such as `export` or `backup-schedule`.
    public var kind: String
    /// Name of the dependent.
    public var name: String
    /// For each kind of change, such as `stop`, the effect on the dependent: `unaffected`,
    /// `follows`, `pauses`, `lost` or `blocks`.
    public var effects: [String: String]

    public init(kind: String, name: String, effects: [String: String]) {
        self.kind = kind
        self.name = name
        self.effects = effects
    }
}

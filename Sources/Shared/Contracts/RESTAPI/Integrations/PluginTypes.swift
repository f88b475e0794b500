/// Registers a plugin with its node. Not in GD2.
public struct PluginReq: Hashable, Sendable, Codable {
    public var name: String
    public var description: String?
}

public struct PluginInfo: Hashable, Sendable, Codable {
    public var name: String
    public var description: String
    /// Nil: it is healthy.
    public var problem: String?

    public init(name: String, description: String, problem: String?) {
        self.name = name
        self.description = description
        self.problem = problem
    }
}

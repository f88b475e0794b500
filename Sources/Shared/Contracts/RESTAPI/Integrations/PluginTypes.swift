/// A request to register a plugin on the responding node.
public struct PluginReq: Hashable, Sendable, Codable {
    /// Name of the plugin: a lower-case letter, then up to 31 of `a-z`, `0-9` and `-`.
    public var name: String
    /// What the plugin does.
    public var description: String?
}

/// A plugin that is registered on the responding node.
public struct PluginInfo: Hashable, Sendable, Codable {
    /// Name of the plugin.
    public var name: String
    /// What the plugin does.
    public var description: String
    /// Why the plugin's health check failed. Absent if the plugin is healthy.
    public var problem: String?

    public init(name: String, description: String, problem: String?) {
        self.name = name
        self.description = description
        self.problem = problem
    }
}

/// The change that a finding recommends, for clients that offer it as an action.
public struct FixInfo: Hashable, Sendable, Codable {
    /// The kind of change, such as `start-bricks`. The operator's manual lists the actions and
    /// their arguments. Ignore unknown actions, because later versions add more.
    public var action: String
    /// The values that the action needs, such as `volume`, without shell quoting.
    public var arguments: [String: String]

    public init(action: String, arguments: [String: String]) {
        self.action = action
        self.arguments = arguments
    }
}

/// A state that `glustercli wait` can wait for.
public struct WaitCondition: Sendable {
    public enum Kind: String, CaseIterable, Sendable { case volume, peer, cluster }

    public let kind: Kind
    public let name: String
    /// What is still in the way, for the object at a path of the API. Nil: nothing.
    public let obstacle: @Sendable (APIClient, _ path: String) async throws -> String?

    public init(
        _ kind: Kind, _ name: String,
        obstacle: @escaping @Sendable (APIClient, String) async throws -> String?
    ) {
        self.kind = kind
        self.name = name
        self.obstacle = obstacle
    }
}

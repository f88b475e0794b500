import CLIClient

/// A state that `glustercli wait` can wait for.
struct WaitCondition: Sendable {
    enum Kind: String, CaseIterable, Sendable { case volume, peer, cluster }

    let kind: Kind
    let name: String
    /// What is still in the way, for the volume or peer with this name. Nil: nothing.
    let obstacle: @Sendable (APIClient, _ name: String) async throws -> String?

    init(
        _ kind: Kind, _ name: String,
        obstacle: @escaping @Sendable (APIClient, String) async throws -> String?
    ) {
        self.kind = kind
        self.name = name
        self.obstacle = obstacle
    }
}

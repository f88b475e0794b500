import CLIClient

/// A state that `glustercli wait` can wait for.
struct WaitCondition: Sendable {
    enum Kind: String, CaseIterable, Sendable { case volume, peer, cluster }

    let kind: Kind
    let name: String
    /// Returns why the named volume or node is not in this state yet, or nil if it is.
    let blocker: @Sendable (APIClient, _ name: String) async throws -> String?

    init(
        _ kind: Kind, _ name: String,
        blocker: @escaping @Sendable (APIClient, String) async throws -> String?
    ) {
        self.kind = kind
        self.name = name
        self.blocker = blocker
    }
}

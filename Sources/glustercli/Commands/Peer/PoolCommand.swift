import ArgumentParser

/// Exists for scripts that were written for `gluster`.
struct PoolCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "pool", abstract: "List nodes (for compatibility with gluster).",
        discussion: "Example: glustercli pool list", shouldDisplay: false,
        subcommands: [PeerList.self])
}

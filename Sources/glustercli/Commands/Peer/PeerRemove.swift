import ArgumentParser
import CLIClient
import RESTAPI

struct PeerRemove: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "remove", abstract: "Remove a node from the cluster.",
        discussion: """
            Example:
              glustercli peer remove h3 --dry-run
              glustercli peer remove h3
              glustercli peer remove h3 --force
            A node that has bricks of a volume cannot be removed. Use --force only for a node that \
            will never come back, because it is not told to leave.
            If the node was a member of the store, it had the keys of the cluster's CAs, and the \
            cluster rotates them. glustercli cluster ca show shows the progress.
            """, aliases: ["detach"])
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Flag(name: [.customShort("f"), .long], help: "Remove a node that will never come back.")
    var force = false
    @Argument(help: "The node's name, address or id.", completion: .peers) var peer: String
    @Argument(help: ArgumentHelp("force: same as --force.", valueName: "force"))
    var words: [String] = []

    func run() async throws {
        try await running {
            let removal = try PeerOperations.remove(
                peer, force: VolumeOperations.force(words) || force)
            if change.dryRun { return try await common.plan(removal.request) }
            try await removal.confirm(common)
            let before = await holders
            try await common.changeCluster(removal.request)
            guard common.output == .table else { return }
            try write("peer \(peer) removed\n")
            for removed in await holders.subtracting(before) {
                try write(CAText.afterRemoval(of: removed.name))
            }
        }
    }

    /// Removed peers that had the CAs' keys; empty if gd2-store doesn't answer.
    private var holders: Set<RemovedHolderInfo> {
        get async {
            var found: AuthoritiesInfo?
            for _ in 0..<3 where found == nil {
                found = try? await common.client.get(API.getAuthorities())
            }
            return Set(
                (found?.removed ?? []).map { removed in
                    var one = removed
                    one.message = ""
                    return one
                })
        }
    }
}

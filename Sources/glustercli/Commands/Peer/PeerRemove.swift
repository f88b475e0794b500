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
            A node that still has bricks cannot be removed. With --force, the node is not \
            notified of its removal, so use --force only if the node is permanently gone.
            Nodes that run etcd hold the cluster's CA keys, so removing one starts a CA rotation. \
            Follow the progress with glustercli cluster ca show.
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Flag(name: [.customShort("f"), .long], help: "Remove a node that will never come back.")
    var force = false
    @Argument(help: "The node's name, address or id.", completion: .peers) var peer: String
    @Argument(help: ArgumentHelp("Same as --force.", valueName: "force"))
    var arguments: [String] = []

    func run() async throws {
        try await running {
            let removal = try PeerOperations.remove(
                peer, force: VolumeOperations.force(arguments) || force)
            if change.dryRun { return try await common.plan(removal.request) }
            try await removal.confirm(common)
            let before = await holders
            try await common.changeCluster(removal.request)
            guard common.output == .table else { return }
            try write("node \(peer) removed\n")
            for removed in await holders.subtracting(before) {
                try write(CAText.afterRemoval(of: removed.name))
            }
        }
    }

    /// Removed nodes that held the CA keys. Empty if gd2-store is unreachable.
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

import ArgumentParser
import CLIClient
import RESTAPI

struct VolumeRestartBricks: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "restart-bricks",
        abstract: "Restart a volume's bricks to apply changed brick multiplexing options.",
        discussion: """
            Example:
              glustercli volume restart-bricks gv0 --yes
            After a brick multiplexing change, gd2 restarts bricks automatically, one at a time. \
            It skips volumes where a restart would interrupt clients, such as volumes without \
            replication. Use this command for those volumes. Their clients get errors for a few \
            seconds. To list pending restarts, run glustercli cluster restarts.
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Argument(help: "The volume's name.", completion: .volumes) var name: String

    func run() async throws {
        try await running {
            if change.dryRun { return try await common.plan(API.restartBricks(name)) }
            try common.confirm(Self.prompt(name))
            try await Self.restart(name, common)
        }
    }

    /// Call after changing cluster options. Reports automatic restarts and, if `mayAsk` is true,
    /// offers to restart the remaining bricks.
    static func offer(_ common: CommonOptions, mayAsk: Bool) async throws {
        guard let all = try? await common.client.get(API.pendingRestarts()) else {
            return writeError(
                "warning: cannot check whether bricks need a restart; "
                    + "see glustercli cluster restarts"
            )
        }
        if all.contains(where: \.automatic) {
            writeError("note: bricks are restarting one at a time; see glustercli cluster restarts")
        }

        for name in all.filter({ !$0.automatic }).map(\.volume) {
            if mayAsk, common.agrees(prompt(name)) {
                try await restart(name, common, step: "restart \(name)")
            } else {
                writeError(
                    "note: the change takes effect when volume \(name) next starts; "
                        + "to apply it now, run glustercli volume restart-bricks \(name) "
                        + "(this briefly interrupts clients)"
                )
            }
        }
    }

    private static func prompt(_ name: String) -> String {
        "Restart the bricks of volume \(name) now? Clients will get errors for a few seconds and "
            + "lose their file locks."
    }

    private static func restart(_ name: String, _ common: CommonOptions, step: String? = nil)
        async throws
    {
        try await common.change(API.restartBricks(name), step: step)
        try common.printOutcome("volume \(name): all pending brick restarts are complete")
    }
}

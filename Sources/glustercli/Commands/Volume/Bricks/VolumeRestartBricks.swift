import ArgumentParser
import CLIClient
import RESTAPI

struct VolumeRestartBricks: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "restart-bricks",
        abstract: "Restart a volume's bricks to apply a brick multiplexing change.",
        discussion: """
            Example:
              glustercli volume restart-bricks gv0 --yes
            Use this for volumes that cannot tolerate an offline brick. Their clients get errors \
            for a few seconds. The bricks of other volumes restart automatically, one at a time. \
            glustercli cluster restarts lists all pending restarts.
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
        guard let all = try? await common.client.get(API.pendingRestarts()) else { return }
        if all.contains(where: \.automatic) {
            writeError("note: bricks are restarting one at a time; see glustercli cluster restarts")
        }

        for name in all.filter({ !$0.automatic }).map(\.volume) {
            if mayAsk, common.agrees(prompt(name)) {
                try await restart(name, common, step: "restart \(name)")
            } else {
                writeError(
                    "note: restarting a brick of volume \(name) would interrupt its clients, "
                        + "so the change takes effect the next time the volume starts; "
                        + "to apply the change now, run glustercli volume restart-bricks \(name)"
                )
            }
        }
    }

    private static func prompt(_ name: String) -> String {
        "Restart the bricks of volume \(name) now? Clients will get errors for a few seconds."
    }

    private static func restart(_ name: String, _ common: CommonOptions, step: String? = nil)
        async throws
    {
        try await common.change(API.restartBricks(name), step: step)
        try common.say("volume \(name): all pending brick restarts are complete")
    }
}

import ArgumentParser
import CLIClient
import RESTAPI

struct VolumeRestartBricks: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "restart-bricks",
        abstract: "Restart the bricks that wait to move into or out of a shared process.",
        discussion: """
            Example:
              glustercli volume restart-bricks gv0 --yes
            This is for volumes that can't do without any brick: their clients get errors for \
            some seconds. The bricks of other volumes restart by themselves, one at a time. \
            glustercli cluster restarts lists both.
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Argument(help: "The volume's name.", completion: .volumes) var name: String

    func run() async throws {
        try await running {
            if change.dryRun { return try await common.plan(API.restartBricks(name)) }
            try common.confirm(Self.question(name))
            try await Self.restart(name, common)
        }
    }

    /// After the cluster's options have changed: says what restarts by itself, and asks about the
    /// rest if `mayAsk` is true.
    static func offer(_ common: CommonOptions, mayAsk: Bool) async throws {
        guard let all = try? await common.client.get(API.pendingRestarts()) else { return }
        if all.contains(where: \.automatic) {
            writeError("note: bricks now restart one at a time; see glustercli cluster restarts")
        }

        for name in all.filter({ !$0.automatic }).map(\.volume) {
            if mayAsk, common.agrees(question(name)) {
                try await restart(name, common, step: "restart \(name)")
            } else {
                writeError(
                    "note: volume \(name) can't do without a brick, so it follows at its next "
                        + "start, or with glustercli volume restart-bricks \(name)"
                )
            }
        }
    }

    private static func question(_ name: String) -> String {
        "Restart the bricks of volume \(name) now? Its clients get errors for some seconds."
    }

    private static func restart(_ name: String, _ common: CommonOptions, step: String? = nil)
        async throws
    {
        try await common.change(API.restartBricks(name), step: step)
        try common.say("volume \(name): no brick waits for a restart any more")
    }
}

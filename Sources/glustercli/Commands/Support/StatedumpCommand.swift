import ArgumentParser
import CLIClient
import RESTAPI

struct StatedumpCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "statedump",
        abstract: "Dump the internal state of the gd2 daemons on this node.",
        discussion: """
            Example:
              glustercli statedump
            To dump the state of bricks, clients or GlusterFS daemons, use \
            glustercli volume statedump.
            """)
    @OptionGroup var common: CommonOptions

    func run() async throws {
        try await running {
            let dumps = try await common.client.get(API.statedump())
            try render(dumps, as: common.output, names: dumps.keys.sorted()) {
                dumps.sorted { $0.key < $1.key }.map { "==== \($0.key)\n\($0.value)" }.joined(
                    separator: "\n")
            }
        }
    }
}

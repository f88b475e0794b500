import ArgumentParser
import CLIClient
import RESTAPI

struct VolumeReset: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "reset", abstract: "Reset options to their defaults.",
        discussion: """
            Example:
              glustercli volume reset gv0 performance.cache-size
              glustercli volume reset gv0
            If you do not specify an option, the command resets all options except protected \
            ones, such as features.shard. To reset those too, add "force".
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @OptionGroup var forced: ForceOption
    @Argument(help: "The volume's name, or \"all\" for cluster options.", completion: .volumes)
    var name: String
    @Argument(
        help: ArgumentHelp(
            "The options to reset, or \"all\". Add \"force\" to reset protected options too, "
                + "such as features.shard.",
            valueName: "options"),
        completion: .names(in: API.optionCatalogue()))
    var arguments: [String] = []

    func run() async throws {
        try await running {
            let isLast = arguments.last == "force"
            let operation = try OptionChange(
                resetting: isLast ? arguments.dropLast() : arguments, of: name,
                force: isLast || forced.force)
            if change.dryRun { return try await common.plan(operation.request) }
            try await operation.run(common, mayAsk: true) { body in
                guard name != "all" else { return try common.printOutcome("options reset") }
                let volume = try APIClient.decode(VolumeInfo.self, body)
                try render(volume, as: common.output, names: [volume.name]) { "options reset\n" }
            }
        }
    }
}

import ArgumentParser
import CLIClient
import RESTAPI

struct VolumeStop: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "stop",
        abstract: "Stop a volume and disconnect its clients.",
        discussion: "Example: glustercli volume stop gv0 --yes")
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: JobOptions
    @OptionGroup var forced: ForceOption
    @Argument(help: "The volume's name.", completion: .volumes) var name: String
    @Argument(
        help: ArgumentHelp("Accepted for compatibility with gluster.", valueName: "force"))
    var arguments: [String] = []

    func run() async throws {
        try await running {
            let force = try VolumeOperations.force(arguments) || forced.force
            let operation = try VolumeOperations.stop(name, force: force)
            guard let done = try await common.perform(operation, change) else { return }
            try common.report(await done.volume(common.client), "stopped")
        }
    }
}

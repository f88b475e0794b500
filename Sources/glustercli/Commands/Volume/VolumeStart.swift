import ArgumentParser
import CLIClient
import RESTAPI

struct VolumeStart: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "start",
        abstract: "Start a volume.",
        discussion: """
            Example:
              glustercli volume start gv0
              glustercli volume start gv0 force
            The command waits up to 20 seconds for all bricks to come online. To change this \
            limit, set convergence-seconds in the gd2-rest configuration.
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: JobOptions
    @OptionGroup var forced: ForceOption
    @Argument(help: "The volume's name.", completion: .volumes) var name: String
    @Argument(
        help: ArgumentHelp(
            "Start the offline bricks of a volume that is already started.", valueName: "force"))
    var arguments: [String] = []

    func run() async throws {
        try await running {
            let force = try VolumeOperations.force(arguments) || forced.force
            let operation = try VolumeOperations.start(name, force: force)
            guard let done = try await common.perform(operation, change) else { return }
            try common.report(await done.volume(common.client), "started")
        }
    }
}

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
            This waits until all bricks are online, for up to convergence-seconds of gd2-rest.
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: JobOptions
    @OptionGroup var forced: ForceOption
    @Argument(help: "The volume's name.", completion: .volumes) var name: String
    @Argument(
        help: ArgumentHelp(
            "force: start the offline bricks of a started volume.", valueName: "force"))
    var words: [String] = []

    func run() async throws {
        try await running {
            let force = try VolumeOperations.force(words) || forced.force
            let operation = try VolumeOperations.start(name, force: force)
            guard let done = try await common.perform(operation, change) else { return }
            try common.report(await done.volume(common.client), "started")
        }
    }
}

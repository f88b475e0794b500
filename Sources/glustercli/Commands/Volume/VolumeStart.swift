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
            let force = try VolumeCommand.force(words) || forced.force
            let request = VolumeStartReq(forceStartBricks: force)
            let path = try RoutePath.volume(name) + "/start"
            if change.dryRun { return try await common.plan("POST", path, request) }
            guard let done = try await common.perform("POST", path, request, change) else {
                return
            }
            try common.report(await done.volume(common.client), "started")
        }
    }
}

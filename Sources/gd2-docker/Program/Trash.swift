import ArgumentParser
import Claims
import Daemon
import DockerService
import Glibc

struct Trash: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: TrashCommand.abstract,
        discussion: """
            Run this as root, with the same settings as the plugin.
            Example: gd2-docker trash list
            """)

    @Argument(help: ArgumentHelp("One of \(TrashCommand.forms).")) var action: [String]
    @OptionGroup var options: DaemonOptions

    func run() async throws {
        guard let command = TrashCommand.parse(action) else {
            throw ValidationError("expected \(TrashCommand.forms)")
        }
        await runDaemon(
            "gd2-docker", options, DockerConfiguration.self, capabilities: SystemMounts.capabilities
        ) { context in
            let status = try await DockerDaemon.run(command, context)
            Glibc.exit(status)
        }
    }
}

import ArgumentParser
import Claims
import Daemon
import DockerService
import GlusterModel

@main
struct GD2Docker: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "gd2-docker",
        abstract: "Provide GlusterFS volumes to Docker, Swarm and Podman.",
        discussion: DaemonOptions.discussion(
            of: "gd2-docker", example: "gd2-docker --check-config"),
        version: suiteVersion, subcommands: [Serve.self, Release.self, Trash.self],
        defaultSubcommand: Serve.self)
}

struct Serve: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Serve the volume plugin protocol (the default).",
        discussion: "Example: gd2-docker serve --set volume-prefix=web-")

    @OptionGroup var options: DaemonOptions

    func run() async throws {
        await runDaemon(
            "gd2-docker", options, DockerConfiguration.self, capabilities: SystemMounts.capabilities
        ) { try DockerDaemon.services($0) }
    }
}

struct Release: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Mark a volume as no longer in use on a host, so the volume can be removed.",
        discussion: """
            Use this only if the host is gone for good, or its container runtime has crashed.
            Example: gd2-docker release data h3
            """)

    @Argument(help: "The volume's name in Docker or Podman.") var volume: String
    @Argument(help: "The host, as shown in the error from docker volume rm.") var host: String
    @Option(help: ArgumentHelp("The plugin's socket.", valueName: "path"))
    var socket = DockerConfiguration().socket

    func run() async throws { try await DockerDaemon.release(volume, from: host, socket: socket) }
}

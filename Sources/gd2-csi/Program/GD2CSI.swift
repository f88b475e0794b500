import ArgumentParser
import CSIService
import Claims
import Daemon
import GlusterModel

@main
struct GD2CSI: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "gd2-csi",
        abstract: "Provide GlusterFS volumes to Kubernetes and other CSI orchestrators.",
        discussion: DaemonOptions.discussion(
            of: "gd2-csi", example: "gd2-csi --set services=node --set socket=/csi/csi.sock"),
        version: suiteVersion, subcommands: [Serve.self, Trash.self],
        defaultSubcommand: Serve.self)
}

struct Serve: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Serve the CSI protocol (the default).",
        discussion: "Example: gd2-csi serve --set services=node")

    @OptionGroup var options: DaemonOptions

    func run() async throws {
        await runDaemon(
            "gd2-csi", options, CSIConfiguration.self, capabilities: SystemMounts.capabilities
        ) { try CSIDaemon.services($0) }
    }
}

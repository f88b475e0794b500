import ArgumentParser
import Daemon
import FeatureModel
import GlusterModel
import PmapService

@main
struct GD2Pmap: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "gd2-pmap",
        abstract: "Serve volfiles and brick ports to GlusterFS clients.",
        discussion: DaemonOptions.discussion(
            of: "gd2-pmap", example: "gd2-pmap --set listen-address=10.0.0.1"),
        version: suiteVersion)

    @OptionGroup var options: DaemonOptions

    func run() async throws {
        await runDaemon("gd2-pmap", options, PmapConfiguration.self) { context in
            try PmapDaemon.services(context, Features.build, Features.all)
        }
    }
}

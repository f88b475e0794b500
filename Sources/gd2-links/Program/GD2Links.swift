import ArgumentParser
import Daemon
import GlusterModel
import LinkService

@main
struct GD2Links: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "gd2-links",
        abstract: "Close GlusterFS's connections to dead nodes.",
        discussion: DaemonOptions.discussion(of: "gd2-links", example: "gd2-links --check-config"),
        version: suiteVersion)

    @OptionGroup var options: DaemonOptions

    func run() async throws {
        await runDaemon(
            "gd2-links", options, LinkConfiguration.self, capabilities: ["cap_sys_ptrace"]
        ) { LinkDaemon.services($0) }
    }
}

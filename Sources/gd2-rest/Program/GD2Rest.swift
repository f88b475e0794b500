import ArgumentParser
import Daemon
import Feature
import FeatureControl
import FeatureModel
import GlusterModel
import RESTControl
import RESTGateway

@main
struct GD2Rest: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "gd2-rest",
        abstract: "Serve the cluster's REST API.",
        discussion: DaemonOptions.discussion(
            of: "gd2-rest", example: "gd2-rest --set admin-group=wheel"),
        version: suiteVersion,
        subcommands: [Serve.self, RunSender.self, ReadXlatorTables.self],
        defaultSubcommand: Serve.self)

    struct Serve: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Serve the REST API on rest.sock. This is the default command.",
            discussion: "Example: gd2-rest serve --check-config")

        @OptionGroup var options: DaemonOptions

        func run() async throws {
            await runDaemon("gd2-rest", options, RESTConfiguration.self) { context in
                try RESTDaemon.services(context, Features.build, features: ControlPart.features)
            }
        }
    }

    struct RunSender: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "run-sender",
            abstract: "Send webhook events and traces. The gd2-sender unit runs this command.",
            discussion: "Example: gd2-rest run-sender --set log-level=debug")

        @OptionGroup var options: DaemonOptions

        func run() async throws {
            await runDaemon("gd2-sender", options, SenderConfiguration.self) { context in
                try SenderDaemon.services(context)
            }
        }
    }

    struct ReadXlatorTables: ParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "xlator-tables",
            abstract: "Print the options of the installed xlators as JSON.",
            discussion: "Example: gd2-rest xlator-tables | jq .unmapped")

        @Option(
            name: [.long, .customLong("folder")],
            help: "The GlusterFS library directory (default: the newest installed version).")
        var directory: String?

        func run() throws { try XlatorTablesCommand.run(directory: directory) }
    }
}

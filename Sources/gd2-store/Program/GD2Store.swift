import ArgumentParser
import Daemon
import FeatureModel
import GlusterModel
import StoreService

@main
struct GD2Store: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "gd2-store",
        abstract: "Manage the cluster's store (etcd) and this node's identity and certificates.",
        discussion: DaemonOptions.discussion(
            of: "gd2-store", example: "gd2-store --set address=10.0.0.1"),
        version: suiteVersion, subcommands: [Serve.self, RunEtcd.self, Join.self],
        defaultSubcommand: Serve.self)

    struct Serve: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Run the store daemon. This is the default command.",
            discussion: "Example: gd2-store serve --check-config")

        @OptionGroup var options: DaemonOptions

        func run() async throws {
            await runDaemon("gd2-store", options, StoreConfiguration.self) { context in
                try await StoreDaemon.services(context, Features.build)
            }
        }
    }

    struct RunEtcd: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "run-etcd",
            abstract: "Wait until this node becomes an etcd member, then run etcd.",
            discussion: "Example: gd2-store run-etcd --state-directory /srv/gd2")

        @Option(help: "gd2-store's state directory.")
        var stateDirectory = StoreConfiguration().stateDirectory

        func run() async throws {
            try await EtcdRunner.run(
                roleFile: RoleFile.path(stateDirectory: stateDirectory),
                stateDirectory: stateDirectory,
                logsToJournal: stderrIsJournal())
        }
    }
}

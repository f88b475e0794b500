package import ArgumentParser
import CLIClient
import FeatureCommands
import GlusterModel

/// The root command: `glustercli NOUN VERB`.
package struct Glustercli: AsyncParsableCommand {
    package static let configuration = CommandConfiguration(
        commandName: "glustercli", abstract: "Manage GlusterFS volumes.",
        discussion: """
            Example:
              glustercli status
              glustercli volume create gv0 --size 100G --replica 3 --start
              mount -t glusterfs h1:/gv0 /mnt
            Environment: GLUSTERCLI_ENDPOINT sets the default for --endpoint. GD2_AUTH_SECRET \
            holds the secret used to sign requests, as an alternative to --secret-file.
            \(ExitStatus.summary)
            """,
        version: suiteVersion,
        groupedSubcommands: [
            group(
                "Everyday",
                [StatusCommand.self, VolumeCommand.self, DoctorCommand.self, WebCommand.self],
                FeatureCommands.daily),
            group("Sharing", FeatureCommands.sharing),
            group(
                "Cluster",
                [
                    ApplyCommand.self, PeerCommand.self, PoolCommand.self, ClusterCommand.self,
                    NetworkCommand.self,
                ], FeatureCommands.cluster),
            group("Recovery", FeatureCommands.recovery),
            group(
                "Security",
                [
                    UserCommand.self, AuthCommand.self, CertificateCommand.self,
                    CredentialCommand.self, FirewallCommand.self,
                ]),
            group(
                "Monitoring",
                [
                    EventsCommand.self, HistoryCommand.self, JobCommand.self, TaskCommand.self,
                    WaitCommand.self, TraceCommand.self,
                ]),
            group(
                "Support",
                [
                    ExplainCommand.self, SupportBundle.self, StatedumpCommand.self,
                    PluginCommand.self, Ping.self, Version.self, Endpoints.self,
                ]),
        ])

    package init() {}

    private static func group(
        _ name: String, _ first: [any ParsableCommand.Type], _ more: [any ParsableCommand.Type] = []
    ) -> CommandGroup {
        CommandGroup(name: name, subcommands: first + more)
    }
}

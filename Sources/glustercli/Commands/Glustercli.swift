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
              glustercli volume create gv0 replica 3 h1:/b1 h2:/b1 h3:/b1
              glustercli volume start gv0
              mount -t glusterfs h1:/gv0 /mnt
            Environment: GLUSTERCLI_ENDPOINT sets the default for --endpoint. GD2_AUTH_SECRET \
            holds the secret used to sign requests, as an alternative to --secret-file.
            \(ExitStatus.summary)
            """,
        version: suiteVersion,
        subcommands: [
            VolumeCommand.self, JobCommand.self, PeerCommand.self,
            PoolCommand.self,
            ClusterCommand.self, NetworkCommand.self, CertificateCommand.self, FirewallCommand.self,
            EventsCommand.self, HistoryCommand.self, UserCommand.self, AuthCommand.self,
            CredentialCommand.self, TraceCommand.self,
            PluginCommand.self,
            StatusCommand.self, WebCommand.self,
            DoctorCommand.self, TaskCommand.self, WaitCommand.self, ExplainCommand.self,
            SupportBundle.self,
            StatedumpCommand.self,
            Ping.self,
            Version.self, Endpoints.self,
        ] + FeatureCommands.top)

    package init() {}
}

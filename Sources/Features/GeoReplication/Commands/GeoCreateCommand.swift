import ArgumentParser
import CLIClient
import FeatureAPI
import RESTAPI

struct GeoCreateCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "create",
        abstract: "Create a session that replicates a volume to another site.",
        discussion: """
            Example: glustercli geo-replication create gv0 far1::copy
            The secondary volume must be started, empty and large enough. The secondary site must \
            authorize the primary volume's SSH key. To print the key, run \
            glustercli geo-replication key gv0
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Argument(help: "The name of the primary volume.", completion: .volumes) var volume: String
    @Argument(help: "The secondary volume, as HOST::VOLUME.") var remote: String
    @Option(help: "The SSH port of the secondary site.") var sshPort = GeoOperations.defaultSSHPort
    @Flag(help: "Allow a non-empty secondary volume. Its files may be overwritten or deleted.")
    var force = false

    func run() async throws {
        try await running {
            let request = try GeoOperations.create(volume, remote, port: sshPort, force: force)
            guard let made = try await common.apply(request, change)?.value else { return }
            let verb = made.resync == "needed" ? "resync" : "start"
            try render(made, as: common.output, names: [made.remote]) {
                """
                session from \(made.volume) to \(made.remote) created; to \(verb) it, run:
                  glustercli geo-replication \(verb) \(made.volume) \(made.remote)

                """
            }
        }
    }
}

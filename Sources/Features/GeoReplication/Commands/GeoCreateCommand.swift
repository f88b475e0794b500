import ArgumentParser
import CLIClient
import FeatureAPI
import RESTAPI

struct GeoCreateCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "create", abstract: "Prepare the copy of a volume at another site.",
        discussion: """
            Example: glustercli geo-replication create gv0 far1::copy
            The volume at the other site has to be started, to have room and to be empty. It has to
            accept the volume's key: glustercli geo-replication key gv0
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Argument(help: "The volume's name.", completion: .volumes) var volume: String
    @Argument(help: "Its copy: HOST::VOLUME.") var remote: String
    @Option(help: "The port of sshd there.") var sshPort = GeoOperations.defaultSSHPort
    @Flag(help: "Accept a volume that has files. They may be overwritten or deleted.")
    var force = false

    func run() async throws {
        try await running {
            let request = try GeoOperations.create(volume, remote, port: sshPort, force: force)
            guard let made = try await common.apply(request, change)?.value else { return }
            try render(made, as: common.output, names: [made.remote]) {
                """
                volume \(made.volume) can be copied to \(made.remote):
                  glustercli geo-replication start \(made.volume) \(made.remote)

                """
            }
        }
    }
}

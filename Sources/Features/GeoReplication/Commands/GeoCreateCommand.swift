import ArgumentParser
import CLIClient
import GeoReplicationAPI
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
    @Option(help: "The port of sshd there.") var sshPort: Int = 22
    @Flag(help: "Accept a volume that has files. They may be overwritten or deleted.")
    var force = false

    func run() async throws {
        try await running {
            var body = try Self.request(volume, remote, port: sshPort)
            if force { body.force = true }
            let path = GeoReplicationCommand.path
            if change.dryRun { return try await common.plan("POST", path, body) }
            let answer = try await common.change("POST", path, body)
            let made = try APIClient.decode(GeorepSession.self, answer.body)
            try render(made, as: common.output, names: [made.remote]) {
                """
                volume \(made.volume) can be copied to \(made.remote):
                  glustercli geo-replication start \(made.volume) \(made.remote)

                """
            }
        }
    }

    static func request(
        _ volume: String, _ remote: String, port: Int
    ) throws -> GeorepCreateReq {
        guard let middle = remote.firstRange(of: "::") else {
            throw ValidationError("\"\(remote)\" is not HOST::VOLUME")
        }
        let place = remote[..<middle.lowerBound].split(separator: "@", maxSplits: 1)
        return GeorepCreateReq(
            volume: volume, remoteUser: place.count == 2 ? String(place[0]) : nil,
            remoteHosts: [GeorepHost(String(place.last ?? ""))],
            remoteVolume: String(remote[middle.upperBound...]), sshPort: port == 22 ? nil : port)
    }
}

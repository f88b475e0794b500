import ArgumentParser
import CLIClient
import FeatureAPI
import RESTAPI

struct GeoKeyCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "key", abstract: "Show the key that the other site has to accept.",
        discussion: """
            Example: glustercli geo-replication key gv0
            It is made when it is asked for first. It lets the volume's nodes run gsyncd at the
            other site, and nothing else.
            """)
    @OptionGroup var common: CommonOptions
    @Argument(help: "The volume's name.", completion: .volumes) var volume: String

    func run() async throws {
        try await running {
            let keys = try await common.change(API.georepSSHKeyGenerate(volume, body: nil)).value
            let key = keys.first?.text ?? ""
            try render(keys, as: common.output, names: keys.map(\.text)) { Self.text(key) }
        }
    }

    /// The other site may use a different distribution or architecture.
    private static let anyGsyncd =
        "$(ls /usr/lib/*/glusterfs/gsyncd /usr/libexec/glusterfs/gsyncd 2>/dev/null | head -n 1)"

    static func text(_ key: String) -> String {
        """
        On a node of the other site, with the name of the volume that will be the copy:
          glustercli geo-replication accept VOLUME '\(key)'
        Where glusterd runs there, add this line to /root/.ssh/authorized_keys on each node:
          command="exec \(anyGsyncd)",restrict \(key)

        """
    }
}

struct GeoAcceptCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "accept", abstract: "Let another site copy a volume to this one.",
        discussion: """
            Example: glustercli geo-replication accept copy 'ssh-ed25519 AAAAC3Nz... gd2'
            All nodes add the key to authorized_keys. It may run gsyncd, and nothing else.
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Argument(help: "The volume that will be the copy.") var volume: String
    @Argument(help: "What \"geo-replication key\" shows at the other site.") var key: [String]
    @Option(help: "The account that the other site logs in to. It must exist on all nodes.")
    var account = "root"

    func run() async throws {
        try await running {
            let body = [GeorepKey(key.joined(separator: " "))]
            try await common.apply(
                API.georepSSHKeyPush(volume, body: body).query("user", account), change,
                outcome: "the key is accepted on all nodes")
        }
    }
}

import ArgumentParser
import CLIClient
import FeatureAPI
import RESTAPI

struct GeoKeyCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "key", abstract: "Show the public SSH key to authorize at the secondary site.",
        discussion: """
            Example: glustercli geo-replication key gv0
            The key is generated on first use. At the secondary site, the key is restricted to \
            running gsyncd, the geo-replication daemon.
            """)
    @OptionGroup var common: CommonOptions
    @Argument(help: "The name of the primary volume.", completion: .volumes) var volume: String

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
        Run this on a node at the secondary site, replacing VOLUME with the secondary volume:
          glustercli geo-replication accept VOLUME '\(key)'
        If that site runs glusterd, add this line to /root/.ssh/authorized_keys on each node:
          command="exec \(anyGsyncd)",restrict \(key)

        """
    }
}

struct GeoAcceptCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "accept",
        abstract: "Allow another site to replicate to a volume in this cluster.",
        discussion: """
            Example: glustercli geo-replication accept gv0-dr 'ssh-ed25519 AAAAC3Nz... gd2'
            The key is added to authorized_keys on all nodes, and is restricted to running gsyncd.
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Argument(help: "The name of the secondary volume.") var volume: String
    @Argument(help: "The SSH public key that \"geo-replication key\" prints at the primary site.")
    var key: [String]
    @Option(help: "The SSH user that the primary site logs in as. Must exist on all nodes.")
    var account = "root"

    func run() async throws {
        try await running {
            let body = [GeorepKey(key.joined(separator: " "))]
            try await common.apply(
                API.georepSSHKeyPush(volume, body: body).query("user", account), change,
                outcome: "key authorized on all nodes")
        }
    }
}

import ArgumentParser
import CLIClient
import RESTAPI

struct PeerAdd: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "add", abstract: "Add a node to the cluster.",
        discussion: """
            Example:
              glustercli peer add h2 --code CODE
              glustercli peer add h2 10.0.1.2 --code CODE --zone rack1 --metadata owner=ann
            To get the code, run glustercli peer pair on the new node. No code is needed if both \
            nodes have the same secret in /etc/gd2/probe-token. The new node must not belong to \
            a cluster or have any volumes. If you specify several addresses for the node, \
            clients connect to the first one.
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Option(help: "The code that glustercli peer pair printed on the new node.") var code: String?
    @Option(help: "The node's zone (failure domain), such as a rack.") var zone: String?
    @Option(
        help: ArgumentHelp("Metadata for your own use; can be repeated.", valueName: "key=value"))
    var metadata: [String] = []
    @Argument(
        help: ArgumentHelp(
            "The new node's addresses as HOST or HOST:PORT, preferred address first.",
            valueName: "host"))
    var hosts: [String]

    func run() async throws {
        try await running {
            let request = PeerOperations.add(
                hosts, code: code, zone: zone, metadata: try Pairs.parse(metadata))
            if change.dryRun { return try await common.plan(request) }
            let peer = try await common.changeCluster(request).value
            try render(peer, as: common.output, names: [peer.name]) {
                "node \(peer.name) added (\(peer.id))\n"
            }
        }
    }
}

import ArgumentParser
import CLIClient
import RESTAPI

struct PeerEdit: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "set", abstract: "Change a node's name, addresses, zone or metadata.",
        discussion: """
            Example:
              glustercli peer set h2 --name store2
              glustercli peer set h2 --address h2.example.net --address 10.0.1.2
              glustercli peer set h2 --zone rack2 --metadata owner=ann --remove-metadata project
            Other settings stay the same. --address replaces all addresses. Clients connect to the \
            first address.
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Option(help: "The new name.") var name: String?
    @Option(help: "Host name or address; can be repeated, with the preferred one first.")
    var address: [String] = []
    @Option(help: "The node's zone (failure domain), such as a rack.") var zone: String?
    @Option(
        help: ArgumentHelp("Metadata to add or change; can be repeated.", valueName: "key=value"))
    var metadata: [String] = []
    @Option(help: ArgumentHelp("Metadata to remove; can be repeated.", valueName: "key"))
    var removeMetadata: [String] = []
    @Argument(help: "The node's name, address or id.", completion: .peers) var peer: String

    func validate() throws {
        guard
            name != nil || zone != nil
                || !(address.isEmpty && metadata.isEmpty && removeMetadata.isEmpty)
        else {
            throw ValidationError(
                "nothing to change; use --name, --address, --zone, --metadata or "
                    + "--remove-metadata")
        }
    }

    func run() async throws {
        try await running {
            var body = PeerEditReq()
            body.name = name
            body.addresses = address.isEmpty ? nil : address
            body.zone = zone
            body.metadata = metadata.isEmpty ? nil : try Pairs.parse(metadata)
            body.removeMetadata = removeMetadata.isEmpty ? nil : removeMetadata
            let request = try API.editPeer(peer, body: body)
            if change.dryRun { return try await common.plan(request) }
            let peer = try await common.changeCluster(request).value
            try render(peer, as: common.output, names: [peer.name]) { PeerText.show(peer) }
        }
    }
}

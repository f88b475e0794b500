import ArgumentParser
import CLIClient
import RESTAPI

struct NetworkCreate: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "create", abstract: "Define a network by its subnets.",
        discussion: """
            Example:
              glustercli network create back --subnet 10.0.1.0/24 --subnet fd00:1::/64
              glustercli network create office --subnet 192.168.7.0/24 --clients 172.16.0.0/12
            A network named "back" is the back-end network, which carries the traffic between \
            nodes. Each node's address on a network is detected automatically.
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Option(help: "A subnet that contains node addresses, such as 10.0.1.0/24; can be repeated.")
    var subnet: [String] = []
    @Option(
        help: "A client subnet that reaches this network through a router or NAT; can be repeated.")
    var clients: [String] = []
    @Option(help: "TLS mode for clients on this network: off, optional or required.")
    var tls: String?
    @Option(
        help:
            """
            Host name pattern that clients use instead of node addresses, such as \
            {node}.example.net.
            """
    )
    var hostname: String?
    @Argument(help: "The network's name.") var name: String

    func run() async throws {
        try await running {
            let body = NetworkReq(
                name: name, subnets: subnet, clients: clients, tls: tls, hostname: hostname)
            let request = API.networkCreate(body: body)
            guard let network = try await common.apply(request, change)?.value else { return }
            try render(network, as: common.output, names: [network.name]) {
                NetworkText.show(network)
            }
        }
    }
}

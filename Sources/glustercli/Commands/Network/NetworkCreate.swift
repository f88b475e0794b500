import ArgumentParser
import CLIClient
import RESTAPI

struct NetworkCreate: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "create", abstract: "Name a network that nodes have addresses in.",
        discussion: """
            Example:
              glustercli network create back --subnet 10.0.1.0/24 --subnet fd00:1::/64
              glustercli network create office --subnet 192.168.7.0/24 --clients 172.16.0.0/12
            The network called back is for what servers send each other. The nodes' addresses are \
            found by themselves.
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Option(help: "Where nodes have addresses in it, such as 10.0.1.0/24; can be repeated.")
    var subnet: [String] = []
    @Option(help: "Further clients that use it, as a subnet; can be repeated.")
    var clients: [String] = []
    @Option(help: "Whether clients there speak TLS: off, optional or required.")
    var tls: String?
    @Option(help: "What clients call the servers, such as {node}.example.net, not their addresses.")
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

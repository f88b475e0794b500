import ArgumentParser
import CLIClient
import RESTAPI

struct NetworkEdit: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "edit", abstract: "Change a network's subnets, clients, TLS or names.",
        discussion: """
            Example:
              glustercli network edit back --subnet 10.0.1.0/24 --subnet 10.0.2.0/24
              glustercli network edit office --no-clients
              glustercli network edit office --tls required
            --subnet replaces all subnets, and --clients all ranges of clients. Mounted clients \
            follow without a remount.
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Option(help: "Where nodes have addresses in it, such as 10.0.1.0/24; can be repeated.")
    var subnet: [String] = []
    @Option(help: "Further clients that use it, as a subnet; can be repeated.")
    var clients: [String] = []
    @Flag(help: "Only clients in its subnets use it.") var noClients = false
    @Option(help: "Whether clients there speak TLS: off, optional or required.")
    var tls: String?
    @Option(help: "What clients call the servers, such as {node}.example.net, not their addresses.")
    var hostname: String?
    @Flag(help: "Clients use the servers' addresses again.") var noHostname = false
    @Argument(help: "The network's name.", completion: .names(in: API.networkList()))
    var name: String

    func validate() throws {
        guard !(subnet + clients).isEmpty || noClients || noHostname || (tls ?? hostname) != nil
        else {
            throw ValidationError("nothing to change; use --subnet, --clients, --tls or --hostname")
        }
        guard hostname == nil || !noHostname else {
            throw ValidationError("--hostname and --no-hostname exclude each other")
        }
        guard clients.isEmpty || !noClients else {
            throw ValidationError("--clients and --no-clients exclude each other")
        }
    }

    func run() async throws {
        try await running {
            let body = NetworkReq(
                subnets: subnet.isEmpty ? nil : subnet,
                clients: clients.isEmpty && !noClients ? nil : clients, tls: tls,
                hostname: noHostname ? "" : hostname)
            let request = try API.networkEdit(name, body: body)
            guard let network = try await common.apply(request, change)?.value else { return }
            try render(network, as: common.output, names: [network.name]) {
                NetworkText.show(network)
            }
        }
    }
}

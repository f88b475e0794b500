import ArgumentParser
import CLIClient
import RESTAPI

struct NetworkEdit: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "set",
        abstract: "Change a network's subnets, client subnets, TLS mode or host name pattern.",
        discussion: """
            Example:
              glustercli network set back --subnet 10.0.1.0/24 --subnet 10.0.2.0/24
              glustercli network set office --no-clients
              glustercli network set office --tls required
            --subnet replaces all subnets, and --clients replaces all client subnets. Clients \
            pick up the change without remounting.
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Option(help: "A subnet of this network, such as 10.0.1.0/24; can be repeated.")
    var subnet: [String] = []
    @Option(help: "A client subnet that reaches this network through a router; can be repeated.")
    var clients: [String] = []
    @Flag(help: "Remove all subnets that were set with --clients.") var noClients = false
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
    @Flag(help: "Remove the host name pattern, so that clients use node addresses.")
    var noHostname = false
    @Argument(help: "The network's name.", completion: .names(in: API.networkList()))
    var name: String

    func validate() throws {
        guard !(subnet + clients).isEmpty || noClients || noHostname || (tls ?? hostname) != nil
        else {
            throw ValidationError("nothing to change; use --subnet, --clients, --tls or --hostname")
        }
        guard hostname == nil || !noHostname else {
            throw ValidationError("--hostname and --no-hostname are mutually exclusive")
        }
        guard clients.isEmpty || !noClients else {
            throw ValidationError("--clients and --no-clients are mutually exclusive")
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

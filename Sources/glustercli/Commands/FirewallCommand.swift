import ArgumentParser
import CLIClient
import GD2Error
import RESTAPI

struct FirewallCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "firewall", abstract: "Show the ports that must be open in the firewall.",
        discussion: """
            Example:
              glustercli firewall
              glustercli firewall h1
              glustercli firewall h1 --nft >/etc/nftables.d/gd2.nft
            On nodes that run firewalld, gd2-brickd opens these ports automatically.
            """)
    @OptionGroup var common: CommonOptions
    @Flag(help: "Print nftables rules to include in a chain.") var nft = false
    @Argument(help: "Show only the ports of the given node.", completion: .peers) var node: String?

    func validate() throws {
        guard !nft || node != nil else { throw ValidationError("--nft requires a node name") }
    }

    func run() async throws {
        try await running {
            var found = try await common.client.get(API.firewallShow())
            if let node {
                found.removeAll { $0.node != node }
                guard let first = found.first else {
                    throw GD2Error(
                        .notFound, "node \(node) does not exist; see glustercli peer status")
                }
                guard first.ports != nil else {
                    throw GD2Error(.unavailable, "node \(node) is unreachable")
                }
            }
            try render(found, as: common.output, names: found.map(\.node)) {
                nft ? FirewallText.nft(found.flatMap { $0.ports ?? [] }) : FirewallText.table(found)
            }
        }
    }
}

enum FirewallText {
    static func table(_ nodes: [FirewallInfo]) -> String {
        Table(
            headers: ["NODE", "TCP PORT", "USE", "FROM"],
            rows: nodes.flatMap { node -> [[String]] in
                guard let ports = node.ports else { return [[node.node, "?", "unreachable", "?"]] }
                return ports.map { port in
                    let from = port.from.isEmpty ? "any" : port.from.joined(separator: ",")
                    return [node.node, "\(port.port)", port.use, from]
                }
            }
        ).text
    }

    /// Emits one rule per address family for each group of ports with the same sources (nft(8)).
    static func nft(_ ports: [FirewallPort]) -> String {
        var groups: [(from: [String], ports: [Int])] = []
        for port in ports {
            if let index = groups.firstIndex(where: { $0.from == port.from }) {
                groups[index].ports.append(port.port)
            } else {
                groups.append((port.from, [port.port]))
            }
        }
        return groups.flatMap { group -> [String] in
            let list = Set(group.ports).sorted().map(String.init).joined(separator: ", ")
            let rule = "tcp dport { \(list) } accept\n"
            guard !group.from.isEmpty else { return [rule] }
            return [("ip", false), ("ip6", true)].compactMap { family, isIPv6 in
                let from = group.from.filter { $0.contains(":") == isIPv6 }
                return from.isEmpty
                    ? nil : "\(family) saddr { \(from.joined(separator: ", ")) } " + rule
            }
        }.joined()
    }
}

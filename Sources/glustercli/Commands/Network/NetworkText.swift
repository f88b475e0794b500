import CLIClient
import RESTAPI

/// Formats networks for display.
enum NetworkText {
    static func list(_ networks: [NetworkInfo]) -> String {
        Table(
            headers: ["NAME", "SUBNETS", "CLIENTS", "TLS", "NODES"],
            rows: networks.map { network in
                let inside = network.peers.count { $0.address != nil }
                return [
                    network.name, network.subnets.joined(separator: ","),
                    network.clients.isEmpty ? "-" : network.clients.joined(separator: ","),
                    network.tls, "\(inside) of \(network.peers.count)",
                ]
            }
        ).text
    }

    static func show(_ network: NetworkInfo) -> String {
        var lines = [
            ("Name", network.name), ("Subnets", network.subnets.joined(separator: ", ")),
        ]
        if !network.clients.isEmpty {
            lines.append(("Clients", network.clients.joined(separator: ", ")))
        }
        if network.tls != "off" { lines.append(("TLS", network.tls)) }
        if let name = network.hostname { lines.append(("Host name", name)) }
        lines += network.peers.map { peer in
            ("Node", "\(peer.name) \(peer.address ?? "has no address on this network")")
        }
        return lines.map { "\($0.0): \($0.1)\n" }.joined()
    }
}

import CLIClient
import GlusterModel
import RESTAPI

extension GlusterVerb {
    static let peerVerbs = [
        GlusterVerb(name: "peer status", usage: "", summary: "list status of peers", most: 0) {
            _, cluster in
            let peers = try await cluster.peers().filter { $0.isSelf != true }
            return Reply(
                text: "Number of Peers: \(peers.count)\n" + peers.map(\.glusterText).joined(),
                xml: [XML("peerStatus", peers.map { $0.glusterXML })])
        },
        GlusterVerb(
            name: "pool list", usage: "",
            summary: "list all the nodes in the pool (including localhost)", most: 0
        ) { _, cluster in
            let peers = try await cluster.peers()
            let others = peers.filter { $0.isSelf != true } + peers.filter { $0.isSelf == true }
            let width = max(8, others.map(\.glusterHost.count).max() ?? 0)
            let rows = others.map { peer in
                "\(peer.id)\t\(peer.glusterHost.padded(width))\t\(peer.connection) \n"
            }
            return Reply(
                text: "UUID\t\t\t\t\t\("Hostname".padded(width))\tState\n" + rows.joined(),
                xml: [XML("peerStatus", others.map { $0.glusterXML })])
        },
        GlusterVerb(
            name: "peer probe", usage: "{ <HOSTNAME> | <IP-address> }",
            summary: "probe peer specified by <HOSTNAME>", least: 1, most: 1, title: "peer probe",
            namesVolume: false
        ) { arguments, cluster in
            let host = arguments[0]
            guard HostAddress(host) != nil || PeerPort(host) != nil else {
                try write("\(host) is an invalid address\n")
                throw SyntaxRefusal()
            }
            return try await GlusterPeers(cluster: cluster).probe(host)
        },
        GlusterVerb(
            name: "peer detach", usage: "{ <HOSTNAME> | <IP-address> } [force]",
            summary: "detach peer specified by <HOSTNAME>", least: 1, most: 1, title: "peer detach",
            namesVolume: false
        ) { arguments, cluster in
            try await GlusterPeers(cluster: cluster).detach(
                arguments[0], force: arguments.count == 2)
        },
    ]
}

extension PeerInfo {
    var isConnected: Bool { online || isSelf == true }
    fileprivate var connection: String { isConnected ? "Connected" : "Disconnected" }

    /// The host name as glusterd would show it on the responding node.
    var glusterHost: String { isSelf == true ? "localhost" : hosts.first ?? name }

    var hosts: [String] {
        let addresses = clientAddresses.isEmpty ? peerAddresses : clientAddresses
        let hosts = addresses.map { PeerPort($0)?.host ?? $0 }
        return Self.distinct([metadata[Peer.shownHostKey]].compactMap(\.self) + hosts)
    }

    /// Keeps the first spelling of each host name.
    private static func distinct(_ hosts: [String]) -> [String] {
        var seen: Set<String> = []
        return hosts.filter { seen.insert($0.lowercased()).inserted }
    }

    /// The names in `peer status`. As in glusterd, a probed node has only its probed names.
    var listedHosts: [String] {
        let probed = Peer.probedHosts(in: metadata)
        guard let first = hosts.first, !probed.isEmpty else { return hosts }
        return Self.distinct([first] + probed)
    }

    func isNamed(_ host: String) -> Bool {
        let names: [String] = [id, name] + hosts + listedHosts
        return names.contains { $0.lowercased() == host.lowercased() }
    }

    fileprivate var glusterText: String {
        let hosts = listedHosts
        let others = hosts.count > 1 ? ["Other names:"] + hosts.dropFirst() : []
        let lines =
            [
                "", "Hostname: \(glusterHost)", "Uuid: \(id)",
                "State: Peer in Cluster (\(connection))",
            ] + others
        return lines.map { $0 + "\n" }.joined()
    }

    fileprivate var glusterXML: XML {
        let start = [XML("uuid", id), XML("hostname", glusterHost)]
        let connected = XML("connected", isConnected ? 1 : 0)
        if isSelf == true { return XML("peer", start + [connected]) }
        return XML(
            "peer",
            start + [
                XML("hostnames", listedHosts.map { XML("hostname", $0) }), connected,
                XML("state", 3),
                XML("stateStr", "Peer in Cluster"),
            ])
    }
}

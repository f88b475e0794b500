import CLIClient
import CLICommands
import GlusterModel
import RESTAPI

extension GlusterVerb {
    static let peerVerbs = [
        GlusterVerb(name: "peer status", usage: "", summary: "list status of peers") {
            _, cluster in
            let peers = try await cluster.peers().filter { $0.isSelf != true }
            return Reply(
                text: "Number of Peers: \(peers.count)\n" + peers.map(\.glusterText).joined(),
                xml: [XML("peerStatus", peers.map { $0.glusterXML })])
        },
        GlusterVerb(
            name: "pool list", usage: "",
            summary: "list all the nodes in the pool (including localhost)"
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
            summary: "probe peer specified by <HOSTNAME>", least: 1, title: "peer probe",
            namesVolume: false
        ) { arguments, cluster in
            if let known = await cluster.peer(arguments[0]) {
                try await cluster.give(cluster.newNames(among: [arguments[0]]))
                let text =
                    known.isSelf == true
                    ? "Probe on localhost not needed"
                    : "Host \(arguments[0]) port 24007 already in peer list"
                // GF_PROBE_LOCALHOST and GF_PROBE_FRIEND of rpc/rpc-lib/src/protocol-common.h.
                return Reply(
                    text: "peer probe: \(text)\n", xml: [XML("output", text)],
                    number: known.isSelf == true ? 1 : 2)
            }
            let given = try GlusterArguments(arguments, cluster.call, required: ["<host> ..."])
            try await given.common.changeCluster(PeerOperations.add(given.arguments))
            try await cluster.give(cluster.newNames(among: [arguments[0]]))
            return Reply(text: "peer probe: success\n", xml: [XML("output", "success")])
        },
        GlusterVerb(
            name: "peer detach", usage: "{ <HOSTNAME> | <IP-address> } [force]",
            summary: "detach peer specified by <HOSTNAME>", least: 1, most: 1, title: "peer detach",
            namesVolume: false
        ) { arguments, cluster in
            // Fails with the real cause if the cluster is unreachable.
            _ = try await cluster.peers()
            guard let peer = await cluster.peer(arguments[0])
            else {
                throw Refusal("\(arguments[0]) is not part of cluster")
            }
            if peer.isSelf == true { throw Refusal("\(arguments[0]) is localhost") }
            let removal = try PeerOperations.remove(peer.name, force: arguments.last == "force")
            try await removal.confirm(cluster.common)
            try await cluster.common.changeCluster(removal.request)
            return Reply(text: "peer detach: success\n", xml: [XML("output", "success")])
        },
    ]
}

extension PeerInfo {
    fileprivate var connection: String { online || isSelf == true ? "Connected" : "Disconnected" }

    /// The host name as glusterd would show it on the responding node.
    var glusterHost: String { isSelf == true ? "localhost" : hosts.first ?? name }

    var hosts: [String] {
        let addresses = clientAddresses.isEmpty ? peerAddresses : clientAddresses
        let hosts = addresses.map { address in
            // HOST:PORT, or an IPv6 address.
            address.filter { $0 == ":" }.count == 1 ? String(address.prefix { $0 != ":" }) : address
        }
        let given = metadata[Peer.shownHostKey]
        return [given].compactMap(\.self) + hosts.filter { $0 != given }
    }

    fileprivate var glusterText: String {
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
        let connected = XML("connected", connection == "Connected" ? 1 : 0)
        if isSelf == true { return XML("peer", start + [connected]) }
        return XML(
            "peer",
            start + [
                XML("hostnames", hosts.map { XML("hostname", $0) }), connected, XML("state", 3),
                XML("stateStr", "Peer in Cluster"),
            ])
    }
}

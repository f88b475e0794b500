import CLIClient
import ClusterFormat
import FeatureAPI
import GD2Error
import RESTAPI

/// Finds the peers that a file's node names refer to.
struct NodeNames {
    private var peers: [String: PeerInfo] = [:]
    /// The file's nodes that are not in the cluster.
    private(set) var missing: [ClusterFile.Node] = []

    /// `identified` has peer IDs for the names that only gd2-rest can resolve.
    init(_ file: ClusterFile, _ all: [PeerInfo], identified: [String: String]) {
        var known: [String: PeerInfo] = [:]
        for peer in all {
            for host in peer.addressHosts + [peer.id] { known[host.lowercased()] = peer }
        }
        for peer in all { known[peer.name.lowercased()] = peer }
        known["localhost"] = all.first { $0.isSelf == true }
        peers = known
        for node in file.nodes {
            var hosts: [String] = [identified[node.name] ?? node.name]
            hosts += node.addresses.map { PeerInfo.withoutPort($0) }
            if let peer = hosts.compactMap({ known[$0.lowercased()] }).first {
                peers[node.name.lowercased()] = peer
            } else {
                missing.append(node)
            }
        }
    }

    subscript(name: String) -> PeerInfo? { peers[name.lowercased()] }

    /// Returns the name that the node has in the cluster. Throws unless it is a peer or will join.
    func resolve(_ name: String) throws -> String {
        if let peer = self[name] { return peer.name }
        guard missing.contains(where: { $0.name.lowercased() == name.lowercased() }) else {
            throw GD2Error(.invalid, "node \(name) is not in the cluster; add it under nodes")
        }
        return name
    }
}

extension ClusterFile.Node {
    func joinRequest(code: String? = nil) -> APIRequest<Void> {
        PeerOperations.add(addresses.isEmpty ? [name] : addresses, code: code, zone: zone)
            .ignoringAnswer
    }
}

extension ApplyPlanner {
    /// The nodes that can have bricks, including those that will join.
    var storageNodes: [String] {
        let present: [String] = live.peers.filter { $0.metadata["_witness"] != "true" }.map(\.name)
        return present.sorted() + nodes.missing.map(\.name)
    }

    func planNodes() {
        // The file is probably meant for another cluster, whose machines this one must not take.
        if !file.nodes.isEmpty, nodes.missing.count == file.nodes.count {
            let own = nodes["localhost"]?.name ?? "this node"
            reject(
                "none of these nodes is in this cluster; run apply on one of them, or list \(own)",
                at: "nodes")
        }
        var names: [String: String] = [:]
        for node in file.nodes {
            let peer = nodes[node.name]
            let name = peer?.name ?? node.name
            visit("peer/\(name)", at: ["nodes", node.name]) {
                if let other = names.updateValue(node.name, forKey: name) {
                    throw GD2Error(.invalid, "\(other) and \(node.name) are the same node")
                }
                try planNode(node, peer)
                for device in node.devices {
                    visit("device/\(name):\(device.path)", at: ["devices", device.path]) {
                        try planDevice(device, on: name)
                    }
                }
            }
        }
        for network in file.networks {
            let old = live.networks.first { $0.name.lowercased() == network.name.lowercased() }
            visit("network/\(old?.name ?? network.name)", at: ["networks", network.name]) {
                try planNetwork(network, old)
            }
        }
    }

    private func planNode(_ node: ClusterFile.Node, _ peer: PeerInfo?) throws {
        guard let peer else {
            return add(
                .join, .create, "add node \(node.name)", node.joinRequest(),
                provides: [.nodes, .node(node.name)])
        }
        var body = PeerEditReq()
        body.zone = node.zone
        // Without addresses, the name is only a way to reach the node.
        if !node.addresses.isEmpty {
            let hosts = node.addresses.map { PeerInfo.withoutPort($0) }
            if hosts != peer.addressHosts { body.addresses = hosts }
            if node.name != peer.name { body.name = node.name }
        }
        var changed = ChangedKeys()
        changed.compare("name", body.name, peer.name)
        changed.compareLists("addresses", body.addresses, peer.addressHosts)
        changed.compare("zone", body.zone, peer.zone)
        guard !changed.isEmpty else { return }
        // A file from before a renumbering would restore the old addresses.
        var risks: [PendingChange] = []
        if let first = body.addresses?.first, first != peer.addressHosts.first,
            live.volumes.flatMap(\.listedBricks).contains(where: { $0.peerID == peer.id })
        {
            risks = [risk("clients would have to reach the bricks of \(peer.name) at \(first)")]
        }
        add(
            .node, .set, "change node \(peer.name): \(changed)",
            try API.editPeer(peer.id, body: body), provides: [.nodes, .node(peer.name)],
            risks: risks)
    }

    private func planDevice(_ device: ClusterFile.Device, on node: String) throws {
        let name = "\(node):\(device.path)"
        guard
            let old = live.devices.first(where: { $0.peerName == node && $0.device == device.path })
        else {
            // Without `wipe`, the node refuses a disk that is not empty.
            var body = DeviceAddReq(device: device.path)
            body.provisioner = device.provisioner
            (body.tags, body.overcommit) = (device.tags, device.overcommit)
            let verb = device.path.hasPrefix("/dev/") ? "format and add" : "add"
            return add(
                .device, .create, "\(verb) device \(name)", try API.deviceAdd(node, body: body),
                needs: [.node(node)], provides: [.devices])
        }
        requireSame(
            "provisioner", device.provisioner, old.provisioner,
            otherwise: "see glustercli device replace --help")
        var changed = ChangedKeys()
        changed.compareLists("tags", device.tags.map { Self.lowercased($0) }, old.tags)
        changed.compare("overcommit", device.overcommit, old.overcommit)
        guard !changed.isEmpty else { return }
        var body = DeviceEditReq()
        (body.tags, body.overcommit) = (device.tags, device.overcommit)
        add(
            .device, .set, "change device \(name): \(changed)",
            try API.deviceEdit(old.peerID, device.path, body: body), provides: [.devices])
    }

    private func planNetwork(_ network: ClusterFile.Network, _ old: NetworkInfo?) throws {
        let body = NetworkReq(
            name: old == nil ? network.name : nil, subnets: network.subnets,
            clients: network.clients, tls: network.tls, hostname: network.hostname)
        guard let old else {
            return add(
                .network, .create, "create network \(network.name)", API.networkCreate(body: body))
        }
        var changed = ChangedKeys()
        changed.compareLists("subnets", Self.subnets(network.subnets), Self.subnets(old.subnets))
        changed.compareLists(
            "clients", network.clients.map { Self.subnets($0) }, Self.subnets(old.clients))
        changed.compare("tls", network.tls, old.tls)
        changed.compare("hostname", network.hostname, old.hostname)
        guard !changed.isEmpty else { return }
        add(
            .network, .set, "change network \(old.name): \(changed)",
            try API.networkEdit(old.name, body: body),
            risks: [risk("clients could gain or lose access through network \(old.name)")])
    }
}

import GD2Error
import GlusterModel
import NIOCore
import Networks
import RESTAPI
import StoreAPI
import StoreMirror

/// Resolves host names that are not in any peer record, such as `h2.example.net` for `h2`, or
/// another address of the same node.
struct PeerNames: Sendable {
    var lookup: @Sendable (String) async -> HostLookup? = { await HostLookup.system($0) }

    func peer(_ name: String, in state: ClusterState) async throws(GD2Error) -> Peer {
        if let peer = state.peer(named: name) { return peer }
        if let id = await ids(of: [name], state)[name], let peer = state.peers[id] { return peer }
        throw GD2Error(.notFound, "node \(name) is not in the cluster; see glustercli peer list")
    }

    /// Returns the peer IDs of the `hosts` that can be matched only through the resolver.
    func ids(of hosts: some Sequence<String>, _ state: ClusterState) async -> [String: PeerID] {
        let unknown = Set(hosts).filter { !$0.isEmpty && state.peer(named: $0) == nil }
        return await withTaskGroup(of: (String, PeerID?).self) { group in
            // Hosts beyond the limit are rejected as unknown.
            for host in unknown.prefix(Limits.hostsLookedUp) {
                group.addTask { (host, await id(of: host, state)) }
            }
            return await group.reduce(into: [:]) { $0[$1.0] = $1.1 }
        }
    }

    /// Returns the `hosts` that have only IPv6 addresses. Resolves them one at a time and stops at
    /// the first timeout, because a dead name server would block one thread per lookup.
    func withoutIPv4(_ hosts: some Sequence<String>) async -> Set<String> {
        var found: Set<String> = []
        // This many hosts are enough to detect an IPv6-only cluster.
        for host in hosts.prefix(Limits.hostsLookedUp) {
            // An IP address needs no name server.
            let known = IPAddress(host) == nil ? await lookup(host) : HostLookup(addresses: [host])
            guard let known else { break }
            let addresses = known.addresses.filter { !PeerAddress.isLoopback($0) }
            guard !addresses.isEmpty, addresses.allSatisfy({ $0.contains(":") }) else { continue }
            found.insert(host)
        }
        return found
    }

    private func id(of host: String, _ state: ClusterState) async -> PeerID? {
        let typed = PeerAddress.host(of: host)
        // After a timeout, the host cannot be identified.
        guard let found = await lookup(typed) else { return nil }
        var names = [typed]
        for address in found.addresses.sorted() {
            if let peer = state.peer(named: address) { return peer.id }
            guard let name = await lookup(address)?.name else { continue }
            if let peer = state.peer(named: name) { return peer.id }
            names.append(name)
        }
        // Match with or without a domain. Two hosts may share their first label.
        let labels = Set(names.compactMap(Self.label))
        let similar = state.peers.values.filter { peer in
            ([peer.name] + peer.addresses).compactMap(Self.label).contains(where: labels.contains)
        }
        guard similar.count == 1, let peer = similar.first else { return nil }
        if found.addresses.isEmpty { return peer.id }
        for address in peer.addresses {
            let own = await lookup(address)?.addresses ?? []
            if !own.isDisjoint(with: found.addresses) { return peer.id }
        }
        return nil
    }

    /// Returns `h2` for `H2.example.net`, and nil for an IP address.
    private static func label(_ host: String) -> String? {
        guard !host.contains(":"), host.contains(where: \.isLetter) else { return nil }
        return host.split(separator: ".").first?.lowercased()
    }
}

extension VolCreateReq {
    /// Replaces the hosts that only the resolver can match with their peer IDs.
    func named(by names: PeerNames, _ state: ClusterState) async -> VolCreateReq {
        let hosts = (subvols ?? []).flatMap { $0.bricks.map(\.peerid) }
        let path = thinArbiter?.firstRange(of: ":/")?.lowerBound
        let arbiter = path.flatMap { thinArbiter?[..<$0] }.map(String.init) ?? ""
        let ids = await names.ids(of: hosts + [arbiter], state)
        guard !ids.isEmpty else { return self }
        var request = self
        request.subvols = subvols?.map { subvolume in
            var subvolume = subvolume
            for index in subvolume.bricks.indices {
                let host = subvolume.bricks[index].peerid
                subvolume.bricks[index].peerid = ids[host]?.description ?? host
            }
            return subvolume
        }
        if let id = ids[arbiter], let path {
            request.thinArbiter?.replaceSubrange(..<path, with: "\(id)")
        }
        return request
    }
}

extension ReplaceBrickReq {
    /// Replaces the hosts that only the resolver can match with their peer IDs.
    func named(by names: PeerNames, _ state: ClusterState) async -> ReplaceBrickReq {
        let hosts = [oldPeer, newPeer ?? ""] + (fence ?? [])
        let ids = await names.ids(of: hosts, state)
        guard !ids.isEmpty else { return self }
        let known = { (host: String) in ids[host]?.description ?? host }
        var request = self
        request.oldPeer = known(oldPeer)
        request.newPeer = newPeer.map(known)
        request.fence = fence?.map(known)
        return request
    }
}

extension ResetBrickReq {
    /// Replaces the hosts that only the resolver can match with their peer IDs.
    func named(by names: PeerNames, _ state: ClusterState) async -> ResetBrickReq {
        let ids = await names.ids(of: [brick.peerid, newBrick?.peerid ?? ""], state)
        guard !ids.isEmpty else { return self }
        let known = { (host: String) in ids[host]?.description ?? host }
        var request = self
        request.brick.peerid = known(brick.peerid)
        request.newBrick = newBrick.map { BrickReq(peerid: known($0.peerid), path: $0.path) }
        return request
    }
}

extension VolShrinkReq {
    /// Replaces the hosts that only the resolver can match with their peer IDs.
    func named(by names: PeerNames, _ state: ClusterState) async -> VolShrinkReq {
        let ids = await names.ids(of: bricks.map(\.peerid) + (fence ?? []), state)
        guard !ids.isEmpty else { return self }
        let known = { (host: String) in ids[host]?.description ?? host }
        var request = self
        request.bricks = bricks.map { BrickReq(peerid: known($0.peerid), path: $0.path) }
        request.fence = fence?.map(known)
        return request
    }
}

extension VolExpandReq {
    /// Replaces the hosts that only the resolver can match with their peer IDs.
    func named(by names: PeerNames, _ state: ClusterState) async -> VolExpandReq {
        let ids = await names.ids(of: (bricks ?? []).map(\.peerid) + (fence ?? []), state)
        guard !ids.isEmpty else { return self }
        let known = { (host: String) in ids[host]?.description ?? host }
        var request = self
        request.bricks = bricks?.map { brick in
            BrickReq(peerid: known(brick.peerid), path: brick.path, type: brick.type)
        }
        request.fence = fence?.map(known)
        return request
    }
}

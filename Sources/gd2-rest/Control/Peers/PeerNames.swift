import GD2Error
import GlusterModel
import RESTAPI
import StoreMirror

/// Finds the peers that are named as no record names them: `h2.example.net` for `h2`, or another
/// address of the same host.
struct PeerNames: Sendable {
    var lookup: @Sendable (String) async -> HostLookup? = { await HostLookup.system($0) }

    func peer(_ name: String, in state: ClusterState) async throws(GD2Error) -> Peer {
        if let peer = state.peer(named: name) { return peer }
        if let id = await ids(of: [name], state)[name], let peer = state.peers[id] { return peer }
        throw GD2Error(.notFound, "there is no peer \(name): see glustercli peer list")
    }

    /// For each of `hosts` that only a lookup finds, its peer's id.
    func ids(of hosts: some Sequence<String>, _ state: ClusterState) async -> [String: PeerID] {
        let unknown = Set(hosts).filter { !$0.isEmpty && state.peer(named: $0) == nil }
        return await withTaskGroup(of: (String, PeerID?).self) { group in
            // The rest is refused as unknown.
            for host in unknown.prefix(Limits.hostsLookedUp) {
                group.addTask { (host, await id(of: host, state)) }
            }
            return await group.reduce(into: [:]) { $0[$1.0] = $1.1 }
        }
    }

    /// Those of `hosts` that can only be reached by IPv6. One after the other, and none after one
    /// that the resolver does not answer for: dead name servers would hold a thread for each.
    func withoutIPv4(_ hosts: some Sequence<String>) async -> Set<String> {
        var found: Set<String> = []
        // In a cluster that uses IPv6 alone, these are enough to notice.
        for host in hosts.prefix(Limits.hostsLookedUp) {
            guard let known = await lookup(host) else { break }
            let addresses = known.addresses.filter { !PeerAddress.isLoopback($0) }
            guard !addresses.isEmpty, addresses.allSatisfy({ $0.contains(":") }) else { continue }
            found.insert(host)
        }
        return found
    }

    private func id(of host: String, _ state: ClusterState) async -> PeerID? {
        let typed = PeerAddress.host(of: host)
        // Without an answer, it may be any host.
        guard let found = await lookup(typed) else { return nil }
        var names = [typed]
        for address in found.addresses.sorted() {
            if let peer = state.peer(named: address) { return peer.id }
            guard let name = await lookup(address)?.name else { continue }
            if let peer = state.peer(named: name) { return peer.id }
            names.append(name)
        }
        // With and without a domain; two hosts may share the first part.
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

    /// `h2` of `H2.example.net`; none of an address.
    private static func label(_ host: String) -> String? {
        guard !host.contains(":"), host.contains(where: \.isLetter) else { return nil }
        return host.split(separator: ".").first?.lowercased()
    }
}

extension VolCreateReq {
    /// With ids in place of the hosts that only a lookup finds.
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
    /// With ids in place of the hosts that only a lookup finds.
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
    /// With ids in place of the hosts that only a lookup finds.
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
    /// With ids in place of the hosts that only a lookup finds.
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
    /// With ids in place of the hosts that only a lookup finds.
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

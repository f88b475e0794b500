import CLIClient
import CLICommands
import GD2Error
import GlusterModel
import RESTAPI

/// `peer probe` and `peer detach`, with the outcomes and error phrases of GlusterFS's
/// xlators/mgmt/glusterd/src/glusterd-handler.c. The error numbers are the `GF_PROBE` and
/// `GF_DEPROBE` values of rpc/rpc-lib/src/protocol-common.h.
struct GlusterPeers {
    let cluster: GlusterCluster

    /// How long a probe waits for this node to finish a join, and for the new node to connect.
    private static let polling = Polling(limit: .seconds(20), pause: .milliseconds(200))
    private static let loopback: Set<String> = ["localhost", "127.0.0.1", "::1"]
    private static let noQuorum =
        "Cluster quorum is not met. Changing peers is not allowed in this state"

    // MARK: Probe

    /// Retries while this node is switching clusters, because another node may probe it meanwhile.
    func probe(_ host: String) async throws -> Reply {
        do {
            return try await Self.polling.retry(on: Self.isTransient) { try await probeOnce(host) }
        } catch let error as GD2Error {
            throw Self.probeRefusal(error, host: host)
        }
    }

    private static func isTransient(_ error: any Error) -> Bool {
        guard let error = error as? GD2Error else { return false }
        // A restart of gd2-store causes either code.
        let isRestart = error.code == .unavailable || error.code == .internal
        return error.peerRefusal == .busy || (error.peerRefusal == nil && isRestart)
    }

    private func probeOnce(_ host: String) async throws -> Reply {
        if let peer = try await member(named: host) { return await known(peer, as: host) }
        let metadata: [String: String] =
            HostAddress(host) == nil ? [:] : Peer.metadata(probedAs: host)
        let added: PeerInfo
        do {
            let request = PeerOperations.add([host], metadata: metadata)
            added = try await cluster.common.changeCluster(request).value
        } catch let error as GD2Error {
            if error.peerRefusal == .member {
                let id = error.fields["peer-id"]
                // This node's view may be older than the response.
                guard let peer = try await cluster.peers().first(where: { $0.id == id }) else {
                    throw GD2Error(error.code, error.message, because: .busy)
                }
                return await known(peer, as: host)
            }
            // A node that is down cannot be identified by its certificate.
            guard let peer = await cluster.peer(host), !peer.isConnected else { throw error }
            return Self.alreadyListed(host)
        }
        try await waitUntilConnected(added.id, host: host)
        try await waitForVoters()
        return Self.outcome("success")
    }

    /// Matches only recorded names. A guess from a similar name would skip a new node.
    private func member(named host: String) async throws -> PeerInfo? {
        let isLocal = Self.loopback.contains(host)
        return try await cluster.peers().first { isLocal ? $0.isSelf == true : $0.isNamed(host) }
    }

    private func known(_ peer: PeerInfo, as host: String) async -> Reply {
        await record(host, of: peer)
        if peer.isSelf == true { return Self.outcome("Probe on localhost not needed", number: 1) }
        let isNewName = !([peer.name] + peer.listedHosts).contains {
            $0.lowercased() == host.lowercased()
        }
        return isNewName && peer.isConnected ? Self.outcome("success") : Self.alreadyListed(host)
    }

    /// Saves `host` for `peer status`. The first name also becomes the node's display name, unless
    /// the node has bricks.
    private func record(_ host: String, of peer: PeerInfo) async {
        let probed = Peer.probedHosts(in: peer.metadata)
        let shown = peer.metadata[Peer.shownHostKey]
        guard HostAddress(host) != nil, !Self.loopback.contains(host), host != peer.id,
            !(probed + [shown ?? ""]).contains(where: { $0.lowercased() == host.lowercased() })
        else { return }
        var edit = PeerEditReq()
        edit.metadata = Peer.metadata(probedAs: host).filter { $0.key != Peer.shownHostKey }
        do {
            try await cluster.common.change(API.editPeer(peer.id, body: edit))
            guard shown == nil, probed.isEmpty else { return }
            try await cluster.give(cluster.newNames(among: [host]))
        } catch {
            writeError("warning: cannot save \(host) as a host name of the peer: \(error)")
        }
    }

    private func waitUntilConnected(_ id: String, host: String) async throws {
        let isConnected = try await Self.polling.wait { await cluster.peer(id)?.online == true }
        if isConnected { return }
        writeError("warning: \(host) was added but is not connected yet; see gluster peer status")
    }

    /// Until the new voters are promoted, the store does not survive the loss of a node.
    private func waitForVoters() async throws {
        let isSettled = try await Self.polling.wait {
            guard let info = try? await cluster.get(API.getCluster()) else { return false }
            guard let quorum = info.quorum, let wanted = quorum.votersWanted else { return true }
            // No voter is added while another voter is down.
            return quorum.voters.count >= wanted || quorum.votersSilent?.isEmpty == false
        }
        if isSettled { return }
        writeError(
            "warning: gd2 is still adding nodes to its configuration store (etcd), "
                + "which may not tolerate a node failure yet; see glustercli cluster status")
    }

    static func probeRefusal(_ error: GD2Error, host: String) -> Refusal {
        switch error.peerRefusal {
        case .inUse:
            refusal(
                "\(host) is either already part of another cluster or having volumes configured", 3)
        // ENOTCONN
        case .unreachable: refusal("Probe returned with Transport endpoint is not connected", 107)
        case .quorum: refusal(noQuorum, 8)
        default: refusal(error.message, 7)
        }
    }

    // MARK: Detach

    func detach(_ host: String, force: Bool) async throws -> Reply {
        let peers = try await cluster.peers()
        guard let peer = await cluster.peer(host) else {
            throw Self.refusal("\(host) is not part of cluster", 2)
        }
        if peer.isSelf == true { throw Self.refusal("\(host) is localhost", 1) }
        guard force || peers.allSatisfy({ $0.isConnected || $0.id == peer.id }) else {
            throw Self.refusal("One of the peers is probably down. Check with 'peer status'", 4)
        }
        let removal = try PeerOperations.remove(peer.id, force: false)
        try cluster.common.confirm(
            "Detach \(host)? Clients that use it as their volfile server "
                + "must remount from another node.")
        do {
            // glusterd checks snapshots even with force, and needs no force if the node is down.
            try await cluster.common.changeCluster(removal.request)
        } catch let error as GD2Error {
            let reason = error.peerRefusal
            let isForcible = reason == .quorum || (reason == nil && error.code == .conflict)
            guard reason == .unreachable || (force && isForcible)
            else { throw Self.detachRefusal(error, host: host) }
            let forced = try PeerOperations.remove(peer.id, force: true)
            try await cluster.common.changeCluster(forced.request)
        }
        return Reply(text: "peer detach: success\n", xml: [XML("output", "success")])
    }

    static func detachRefusal(_ error: GD2Error, host: String) -> Refusal {
        switch error.peerRefusal {
        case .bricks:
            refusal(
                "Peer \(host) hosts one or more bricks. Move them with replace-brick or "
                    + "remove-brick, or delete their volumes, then try again.", 3)
        case .snapshots:
            refusal("\(host) is part of existing snapshot. Delete the snapshots first.", 7)
        case .quorum: refusal(noQuorum, 5)
        default: Refusal(error.message)
        }
    }

    // MARK: Output

    private static func alreadyListed(_ host: String) -> Reply {
        outcome("Host \(host) port 24007 already in peer list", number: 2)
    }

    private static func outcome(_ text: String, number: Int = 0) -> Reply {
        Reply(text: "peer probe: \(text)\n", xml: [XML("output", text)], number: number)
    }

    private static func refusal(_ message: String, _ number: Int) -> Refusal {
        var refusal = Refusal(message)
        refusal.number = number
        return refusal
    }
}

import GD2Error
import GRPCCore
import GRPCNIOTransportHTTP2Posix
import GlusterModel
import LocalGRPC
import StoreAPI

/// Reconnects nodes whose addresses have changed, without the store.
///
/// etcd changes a member's URL only through its log, which needs quorum. If too many voters have
/// moved, the store is therefore recovered on the voter with the newest database.
struct Renumbering: Sendable {
    typealias Step = RenumberedNode.Step
    typealias Report = RenumberedNode.Report

    private struct Found: Sendable {
        var peer: Peer
        var place: HostPort
        var report: Report

        var address: String { place.isAddress ? place.host : report.address }
    }

    let peers: PeerDirectory
    let isExternal: Bool
    let call: @Sendable (Step, PeerID, HostPort) async throws -> Report

    static func service(_ node: NodeParts) -> any RegistrableRPCService {
        RenumberCall.method.service(for: ["admin", "gd2-rest"]) { request in
            guard node.peers.isMember(node.own) else {
                throw GD2Error(
                    .conflict,
                    "cannot renumber the cluster from this node; use a node that glustercli "
                        + "cluster members lists")
            }
            let renumbering = Renumbering(peers: node.peers, isExternal: node.state.isExternal) {
                try await send($0, to: $1, at: $2, node.certificates)
            }
            let own = NodeAddresses.all(configured: node.configuration.ownAddress)[0]
            return try await renumbering.run(
                request.addresses, own: own, isDryRun: request.isDryRun)
        }
    }

    /// The handshake fails if a different node has the address.
    private static func send(
        _ step: Step, to peer: PeerID, at place: HostPort, _ certificates: ClusterCertificates
    ) async throws -> Report {
        let timeout = step == .report ? Limits.nodeCall : Limits.snapshot
        do {
            return try await NodeConnections.call(place, NodeTLS.client(certificates, to: peer)) {
                try await RenumberedNode.method.call(step, through: $0, timeout: timeout)
            }
        } catch let error as RPCError { throw GD2Error(error, from: "gd2-store at \(place)") }
    }

    /// `given` has addresses by node name. `own` is the default for this node.
    func run(_ given: [String: String], own: String, isDryRun: Bool) async throws -> String {
        let found = try await locate(given, own: own)
        let list = found.map { "\($0.peer.name)=\($0.address)" }.joined(separator: " ")
        var text = "\(isDryRun ? "would connect" : "connected") the nodes at \(list)"
        if !isDryRun { try await distribute(found) }
        if let source = try await recoverySource(found) {
            _ = try await call(.recover(isDryRun: isDryRun), source.peer.id, source.place)
            text +=
                ". The store restarts in a new epoch from its newest copy, on \(source.peer.name). "
                + "Unfinished backup jobs, brick moves, rebalances and rollouts stop"
        }
        let missing = Set(peers.peers.keys).subtracting(found.map(\.peer.id))
        return missing.isEmpty ? text : "\(text). \(advice(missing))"
    }

    private func advice(_ missing: Set<PeerID>) -> String {
        let names = missing.map(peers.name).sorted()
        return "Start \(names.joined(separator: ", ")) with this gd2 version, then run "
            + "glustercli cluster renumber \(names.map { "\($0)=ADDRESS" }.joined(separator: " "))"
    }

    private func locate(_ given: [String: String], own: String) async throws -> [Found] {
        let all = Array(peers.peers.values)
        for (name, address) in given {
            guard all.contains(where: { $0.name == name }) else {
                throw GD2Error(.notFound, "node \(name) does not exist; see glustercli peer list")
            }
            guard HostAddress(address) != nil else {
                throw GD2Error(
                    .invalid, "invalid address \(address.debugDescription): \(HostAddress.expected)"
                )
            }
        }
        var found: [Found] = []
        await withTaskGroup(of: Found?.self) { group in
            for peer in all {
                let address = given[peer.name] ?? (peer.id == peers.own ? own : nil)
                group.addTask { await self.locate(peer, at: address) }
            }
            for await one in group { if let one { found.append(one) } }
        }
        for (name, address) in given where !found.contains(where: { $0.peer.name == name }) {
            throw GD2Error(
                .unavailable,
                "cannot reach \(name) at \(address); check the address, and that the node runs "
                    + "this gd2 version")
        }
        return found.sorted { $0.peer.name < $1.peer.name }
    }

    private func locate(_ peer: Peer, at address: String?) async -> Found? {
        var moved = peer
        if let address { moved.addresses = [address] }
        let places = moved.nodeAddresses
        return await withTaskGroup(of: Found?.self, returning: Found?.self) { group in
            for place in places {
                group.addTask {
                    let report = try? await self.call(.report, peer.id, place)
                    return report.map { Found(peer: peer, place: place, report: $0) }
                }
            }
            defer { group.cancelAll() }
            for await one in group where one != nil { return one }
            return nil
        }
    }

    /// Runs even if a voter is missing, so that the nodes can follow a `cluster recover`.
    private func distribute(_ found: [Found]) async throws {
        let addresses = Dictionary(found.map { ($0.peer.id.description, $0.address) }) { $1 }
        try await withThrowingDiscardingTaskGroup { group in
            for one in found {
                group.addTask {
                    _ = try await self.call(.save(addresses: addresses), one.peer.id, one.place)
                }
            }
        }
    }

    /// Returns nil if the addresses alone reconnect the nodes.
    private func recoverySource(_ found: [Found]) async throws -> Found? {
        // With several epochs, a recovery has already run.
        guard !isExternal, !found.contains(where: \.report.hasStore),
            Set(found.map(\.report.epoch)).count <= 1
        else { return nil }
        let ids = Set(found.flatMap(\.report.voters))
        let missing = ids.subtracting(found.map(\.peer.id))
        guard missing.isEmpty else {
            throw GD2Error(
                .unavailable,
                "cannot renumber the store: an unreachable voter may have the newest "
                    + "configuration. \(advice(missing)). If a voter is permanently lost, run "
                    + "glustercli cluster recover")
        }
        let voters = found.filter { ids.contains($0.peer.id) }
        guard voters.count != 1 else { return nil }
        guard voters.count(where: { !$0.report.hasMoved }) <= voters.count / 2 else {
            throw GD2Error(
                .conflict,
                "cannot renumber the store: most voters still have their addresses; correct any "
                    + "old address in gd2-store.toml and restart gd2-store, or run "
                    + "glustercli doctor")
        }
        var newest: (voter: Found, revision: Int64)?
        // Concurrent requests break a tie in the same way, so they cannot create two stores.
        for voter in voters.sorted(by: { $0.peer.id < $1.peer.id }) {
            let revision = try await call(.readRevision, voter.peer.id, voter.place).revision
            if let revision, revision > newest?.revision ?? 0 { newest = (voter, revision) }
        }
        guard let newest else {
            throw GD2Error(
                .unavailable,
                "cannot renumber the store: no reachable node has a copy; run glustercli doctor")
        }
        return newest.voter
    }
}

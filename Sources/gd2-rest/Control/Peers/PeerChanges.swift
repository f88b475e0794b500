import Feature
import GD2Error
import GlusterModel
import RESTAPI
import StoreAPI
import StoreMirror

/// Adds, edits and removes peers. Validates each request against the store, then calls gd2-store.
struct PeerChanges: Sendable {
    let cluster: ClusterAccess
    let runner: TransactionRunner
    let nodes: NodeBricks
    let admissions: Admissions
    var local: LocalStore { cluster.local }

    // MARK: Add

    func add(_ request: PeerAddReq) async throws -> Peer {
        let (addresses, metadata) = try await addable(request)
        let id = try await local.calls.addPeer(
            addresses[0], code: request.code ?? "", metadata: metadata)
        if addresses.count > 1 { try await addAddresses(addresses, to: id) }
        // The node has joined even if this node's mirror is slow to catch up.
        let hosts = addresses.map(PeerAddress.host)
        let peer =
            await seen(id) { addresses.count == 1 || $0.addresses == hosts }
            ?? Peer(
                id: id, name: addresses[0], addresses: hosts,
                clientAddresses: [])
        // The caller may create a brick on the node as soon as this returns.
        if !peer.isWitness { await nodes.waitForBrickd(of: id) }
        return peer
    }

    func planAdd(_ request: PeerAddReq) async throws -> DryRunInfo {
        let (addresses, _) = try await addable(request)
        return try await local.plan(
            .addPeer(address: addresses[0], code: request.code ?? ""), .add,
            "peer/\(addresses[0])")
    }

    /// Validates the request. Returns its addresses (at least one) and metadata, including the
    /// zone.
    private func addable(
        _ request: PeerAddReq
    ) async throws -> (addresses: [String], metadata: [String: String]) {
        let addresses = request.addresses ?? []
        guard !addresses.isEmpty else {
            throw GD2Error(
                .invalid, "no addresses specified: expected at least one HOST or HOST:PORT")
        }
        for address in addresses { try Self.checkAddress(address) }
        var metadata = request.metadata ?? [:]
        try UserMetadata.check(metadata)
        if let zone = request.zone { metadata[zoneMetadataKey] = try Self.zone(zone) }
        let state = try await cluster.fresh()
        for address in addresses {
            guard let owner = state.peer(named: PeerAddress.host(of: address)) else { continue }
            let advice =
                "; if this machine replaces that node, run glustercli peer replace \(owner.name) "
                + "\(address) --code CODE"
            throw GD2Error(
                .conflict,
                "address \(address) already belongs to node \(owner.name) (\(owner.id))"
                    + (request.code == nil ? "" : advice),
                because: .member, fields: ["peer-id": "\(owner.id)"])
        }
        try await cluster.requireServerQuorum(to: "add node \(addresses[0])", state)
        return (addresses, metadata)
    }

    private func addAddresses(_ addresses: [String], to id: PeerID) async throws {
        do {
            try await local.calls.editPeer(
                id, name: nil, addresses: addresses.map(PeerAddress.host), metadata: [:],
                removingMetadata: [])
        } catch {
            throw GD2Error(
                error.code,
                "node \(addresses[0]) was added as \(id), but its other addresses were not saved "
                    + "(\(error.message)); add them with glustercli peer set \(id) --address …"
            )
        }
    }

    // MARK: Edit

    func edit(_ name: String, _ request: PeerEditReq) async throws -> Peer {
        let (peer, wanted) = try await edited(name, request)
        guard wanted != peer else { return peer }
        let changed = wanted.metadata.filter { peer.metadata[$0.key] != $0.value }
        try await local.calls.editPeer(
            peer.id, name: wanted.name == peer.name ? nil : wanted.name,
            addresses: wanted.addresses == peer.addresses ? nil : wanted.addresses,
            metadata: changed,
            removingMetadata: peer.metadata.keys.filter { wanted.metadata[$0] == nil }.sorted())
        let now = await seen(peer.id) { seen in
            seen.name == wanted.name && seen.addresses == wanted.addresses
                && seen.metadata == wanted.metadata
        }
        return now ?? wanted
    }

    func planEdit(_ name: String, _ request: PeerEditReq) async throws -> DryRunInfo {
        let (peer, wanted) = try await edited(name, request)
        func change(_ what: String, _ from: String?, _ to: String?) -> PendingChange? {
            guard from != to else { return nil }
            let text =
                to.map { "\(what) of node \(peer.name) would be set to \($0)" }
                ?? "\(what) of node \(peer.name) would be removed"
            return PendingChange(.set, "peer/\(peer.name)", text, from: from, to: to)
        }
        let keys = Set(peer.metadata.keys).union(wanted.metadata.keys).sorted()
        let changes =
            [
                change("name", peer.name, wanted.name),
                change(
                    "addresses", peer.addresses.joined(separator: ", "),
                    wanted.addresses.joined(separator: ", ")),
            ]
            + keys.map { key in
                let what = key == zoneMetadataKey ? "zone" : "metadata \(key)"
                return change(what, peer.metadata[key], wanted.metadata[key])
            }
        return DryRunInfo(changes: changes.compactMap { $0 })
    }

    /// Returns the peer before and after applying `request`.
    private func edited(
        _ name: String, _ request: PeerEditReq
    ) async throws -> (peer: Peer, wanted: Peer) {
        if let name = request.name { try Self.checkName(name) }
        for address in request.addresses ?? [] { try Self.checkAddress(address) }
        if request.addresses?.isEmpty == true {
            throw GD2Error(.invalid, "a node must have at least one address")
        }
        try UserMetadata.check(request.metadata ?? [:])
        try UserMetadata.checkKeys(request.removeMetadata ?? [])
        let state = try await cluster.fresh()
        let peer = try await local.names.peer(name, in: state)
        try Self.checkUnique(request, peer, state)
        var wanted = peer
        wanted.name = request.name ?? peer.name
        wanted.addresses = request.addresses?.map(PeerAddress.host) ?? peer.addresses
        wanted.metadata.merge(request.metadata ?? [:]) { _, new in new }
        if let zone = request.zone { wanted.metadata[zoneMetadataKey] = try Self.zone(zone) }
        for key in request.removeMetadata ?? [] { wanted.metadata[key] = nil }
        try UserMetadata.checkSize(wanted.metadata)
        return (peer, wanted)
    }

    private static func checkUnique(
        _ request: PeerEditReq, _ peer: Peer, _ state: ClusterState
    ) throws(GD2Error) {
        var names = request.addresses?.map(PeerAddress.host) ?? []
        if let name = request.name { names.append(name) }
        for name in names {
            guard let owner = state.peer(named: name), owner.id != peer.id else { continue }
            throw GD2Error(.conflict, "\(name) already belongs to node \(owner.name) (\(owner.id))")
        }
    }

    // MARK: Remove

    func remove(_ name: String, force: Bool) async throws {
        // Fail early, before taking the lock.
        _ = try await removable(name, force: force)
        let peer = try await PeerGuard.holding(runner, for: "remove-peer") {
            let (peer, plan) = try await removable(name, force: force)
            _ = try await local.calls.removePeer(peer.id, force: force, isDryRun: false)
            await admissions.core.reportLosses(in: plan, of: nil)
            return peer
        }
        _ = try? await local.mirror.first(timeout: Limits.mirrorWait) { view in
            view.identity.map { view.values[$0.keys.peer(peer.id)] == nil } ?? false
        }
    }

    func planRemove(_ name: String, force: Bool) async throws -> DryRunInfo {
        let (peer, plan) = try await removable(name, force: force)
        let reported = try await local.calls.removePeer(peer.id, force: force, isDryRun: true)
        return DryRunInfo(
            changes: [
                PendingChange(
                    .delete, "peer/\(peer.name)", "node \(peer.name) would be removed: \(reported)")
            ]).appending(plan)
    }

    /// A replacement is several requests, and ends with a removal. This rejects in advance what
    /// would still block that removal once the bricks of all volumes are replaced.
    func planReplace(_ name: String, force: Bool) async throws -> DryRunInfo {
        let state = try await cluster.fresh()
        let peer = try await local.names.peer(name, in: state)
        let active: [String] = state.volumes.values.compactMap { volume in
            guard let snapshot = volume.head.snapshot, !volume.allBricks(of: peer.id).isEmpty
            else { return nil }
            return "\(snapshot.name)"
        }
        if let snapshot = active.min() {
            throw GD2Error(
                .notAllowed,
                "cannot replace node \(peer.name): it hosts bricks of the activated snapshot "
                    + "\(snapshot); run glustercli snapshot deactivate \(snapshot) first",
                because: .bricks)
        }
        return try await effects(of: .replace, on: peer, force: force)
    }

    private func effects(of kind: NodeChangeKind, on peer: Peer, force: Bool) async throws
        -> DryRunInfo
    {
        do throws(GD2Error) {
            return try await admissions.core.effects(of: kind, on: peer, force: force)
        } catch {
            // Only snapshots block a removal with this code.
            guard error.code == .conflict else { throw error }
            throw GD2Error(error.code, error.message, because: .snapshots)
        }
    }

    private func removable(_ name: String, force: Bool) async throws -> (Peer, DryRunInfo) {
        let state = try await cluster.fresh()
        let peer = try await local.names.peer(name, in: state)
        try state.requireAllVolumes(to: "remove node \(peer.name)")
        let used = state.volumes.values.filter { volume in
            volume.topology.allBricks.contains { $0.peer == peer.id }
        }
        guard used.isEmpty else {
            let names = used.map(\.name.description).sorted().joined(separator: ", ")
            throw GD2Error(
                .notAllowed,
                "cannot remove node \(peer.name): it still hosts bricks for "
                    + "\(used.count == 1 ? "volume" : "volumes") \(names); use glustercli peer "
                    + "replace \(peer.name) NEW-NODE, or delete the volumes first",
                because: .bricks
            )
        }
        let plan = try await effects(of: .remove, on: peer, force: force)
        // This check is last, because `gluster peer detach force` overrides only this refusal.
        if !force { try await cluster.requireServerQuorum(to: "remove node \(peer.name)", state) }
        _ = try await local.require()
        return (peer, plan)
    }

    // MARK: Helpers

    /// Waits until the peer's record in the mirror satisfies `condition`, and returns it. Returns
    /// nil on timeout.
    func seen(
        _ id: PeerID, where condition: @escaping @Sendable (Peer) -> Bool
    ) async -> Peer? {
        @Sendable func record(_ view: MirrorView) -> Peer? {
            guard let key = view.identity?.keys.peer(id), let value = view.values[key] else {
                return nil
            }
            return try? RecordCoding.decode(Peer.self, from: value.value)
        }
        let view = try? await local.mirror.first(timeout: Limits.mirrorWait) { view in
            record(view).map(condition) ?? false
        }
        return view.flatMap(record)
    }
}

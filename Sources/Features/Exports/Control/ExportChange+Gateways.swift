import Feature
import FeatureAPI
import FeatureModel
import Formats
import GD2Error
import GlusterModel
import Networks
import RESTAPI

extension ExportChange {
    mutating func createGateway(_ request: GatewayCreateReq) async throws {
        let name = try ExportName(request.name, of: .gateway)
        let address = try FloatingAddress(request.address)
        let refusal = "cannot create gateway \(name)"
        guard old.gateways[name.key] == nil else {
            throw GD2Error(.conflict, "gateway \(name) already exists")
        }
        if let other = old.gateways.values.first(where: { $0.address.host == address.host }) {
            throw GD2Error(
                .conflict, "\(refusal): gateway \(other.name) already uses \(address.host)")
        }
        let used = Set(old.gateways.values.map(\.routerID))
        guard let routerID = (1...ExportLimits.gateways).first(where: { !used.contains($0) }) else {
            throw GD2Error(.conflict, "\(refusal): the limit is \(ExportLimits.gateways) gateways")
        }
        var gateway = ExportGateway(name: name, address: address, routerID: routerID, members: [])
        let members = try await members(request.nodes, of: gateway, or: refusal)
        // Start on the node that is the first choice of the fewest gateways.
        let loads = members.map { member in
            old.gateways.values.count { $0.members.first?.peer == member.peer }
        }
        let first = loads.firstIndex { $0 == loads.min() } ?? 0
        gateway.members = Array(members[first...] + members[..<first])
        try await requireSharedStorage(or: refusal)
        describe(
            .create, "gateway/\(name)",
            "gateway \(name) would be created at \(address) on \(nodeNames(of: gateway))")
        createdName = name
        update(gateway, event: "created")
    }

    mutating func editGateway(_ name: String, _ request: GatewayEditReq) async throws {
        var gateway = try old.gateway(name)
        let (before, refusal) = (gateway, "cannot change gateway \(gateway.name)")
        gateway.members = try await members(request.nodes, of: gateway, or: refusal)
        for export in old.exports(of: gateway) where export.previousVersions {
            try requireSnapshots(
                of: await core.volume("\(export.volume)"), on: gateway, or: refusal)
        }
        if gateway != before {
            describe(
                .set, "gateway/\(gateway.name)",
                "gateway \(gateway.name) would run on \(nodeNames(of: gateway))")
        }
        // Even an unchanged gateway is sent again, which replaces files from before a restore.
        update(gateway, event: "changed")
    }

    mutating func moveGateway(_ name: String, _ request: GatewayMoveReq) async throws {
        var gateway = try old.gateway(name)
        let peer = try await core.peer(request.node)
        let refusal = "cannot move gateway \(gateway.name) to \(peer.name)"
        guard let index = gateway.members.firstIndex(where: { $0.peer == peer.id }) else {
            throw GD2Error(
                .invalid, "\(refusal): the gateway can run only on \(nodeNames(of: gateway))")
        }
        for state in await GatewayState.all([gateway], core) {
            if state.active == peer.id { return }
            let node = state.nodes(core)[index]
            let report = state.reports[peer.id] ?? GatewayReport(.unknown)
            guard state.canTakeOver(peer.id), report.problem == nil,
                report.revision <= state.gateway.revision
            else {
                throw GD2Error(.conflict, "\(refusal): \(node.summary)")
            }
        }
        gateway.members.insert(gateway.members.remove(at: index), at: 0)
        gateway.moves += 1
        describe(
            .set, "gateway/\(gateway.name)",
            "gateway address \(gateway.address.host) would move to \(peer.name)")
        update(gateway, event: "changed")
        goal.node = peer.id
    }

    mutating func deleteGateway(_ name: String) throws {
        let gateway = try old.gateway(name)
        let exports = old.exports(of: gateway)
        guard exports.isEmpty else {
            throw GD2Error(
                .conflict,
                "cannot delete gateway \(gateway.name): it serves \(exports.listed); "
                    + "delete its exports first (glustercli export delete NAME)")
        }
        describe(.delete, "gateway/\(gateway.name)", "gateway \(gateway.name) would be deleted")
        new.gateways[gateway.name.key] = nil
        gateways = [gateway.name.key]
        events = [gateway.event("deleted")]
    }

    mutating func dropRemovedNodes() async throws {
        let removed = try await GatewayMembers.removed(from: old, core)
        // Older versions reject the record of a gateway without nodes.
        let mayBeEmpty = try await ExportDependents.isGateOpen(core)
        for var gateway in old.sortedGateways where !gateway.peers.isDisjoint(with: removed) {
            gateway.members.removeAll { removed.contains($0.peer) }
            if mayBeEmpty || !gateway.members.isEmpty { update(gateway, event: "changed") }
        }
        goal.needsAddress = false
    }

    /// Checks that the nodes can serve the protocols. Returns the sites of those that responded.
    /// A node that is already a member may be unreachable, because it cannot take over then.
    func sites(
        on peers: Set<PeerID>, of gateway: ExportGateway, nfs: Bool, smb: Bool, or refusal: String
    ) async throws(GD2Error) -> [PeerID: GatewaySite] {
        let needs = GatewayCalls.Needs(address: gateway.address, nfs: nfs, smb: smb)
        let answers = await core.query(GatewayCalls.site, needs, on: peers)
        var (sites, problems) = ([PeerID: GatewaySite](), [GD2Error]())
        for (peer, answer) in answers {
            do throws(GD2Error) {
                let site = try answer.get()
                try site.requirePorts(for: needs)
                sites[peer] = site
            } catch {
                let isAway = [.unavailable, .timedOut].contains(error.code)
                if isAway, gateway.peers.contains(peer) { continue }
                problems.append(GD2Error(error.code, "on \(core.peerName(peer)), \(error.message)"))
            }
        }
        problems.sort { $0.message < $1.message }
        guard let first = problems.first else { return sites }
        throw GD2Error(first.code, "\(refusal): " + problems.map(\.message).joined(separator: "; "))
    }

    private mutating func members(_ names: [String], of gateway: ExportGateway, or refusal: String)
        async throws(GD2Error) -> [ExportGateway.Member]
    {
        guard (1...ExportLimits.nodes).contains(names.count) else {
            throw GD2Error(
                .invalid,
                "\(refusal): expected 1 to \(ExportLimits.nodes) nodes, got \(names.count)"
            )
        }
        var peers: [Peer] = []
        for name in names {
            let peer = try await core.peer(name)
            guard !peer.isWitness, !peers.contains(where: { $0.id == peer.id }) else {
                let cause =
                    peer.isWitness ? "is a witness and cannot run a gateway" : "is listed twice"
                throw GD2Error(.invalid, "\(refusal): \(peer.name) \(cause)")
            }
            peers.append(peer)
        }
        if peers.count == 1 { plan.notes.append("a gateway with one node cannot fail over") }
        let (exports, ids) = (old.exports(of: gateway), Set(peers.map(\.id)))
        let sites = try await sites(
            on: ids, of: gateway, nfs: exports.contains(where: \.nfs),
            smb: exports.contains(where: \.smb), or: refusal)
        if old.gateways[gateway.name.key] == nil, sites.values.contains(where: \.isTaken) {
            throw GD2Error(
                .conflict, "\(refusal): \(gateway.address.host) is already in use on the network")
        }
        let added = ids.subtracting(gateway.peers)
        preparations.append { [core] _ in
            try core.requireAll(
                await core.perform(GatewayCalls.prepare, true, on: added), or: refusal)
        }
        return try peers.map { peer throws(GD2Error) in
            let site = sites[peer.id]
            if site == nil, let known = gateway.members.first(where: { $0.peer == peer.id }) {
                return known
            }
            let member = ExportGateway.Member(
                peer: peer.id, interface: site?.interface ?? "",
                address: site?.address.flatMap(IPAddress.init)?.description ?? "")
            guard member.isValid else {
                let cause =
                    site?.interface.map {
                        "has a network interface with an unsupported name (\($0))"
                    }
                    ?? "has no address in \(gateway.address.subnet)"
                throw GD2Error(.invalid, "\(refusal): \(peer.name) \(cause)")
            }
            return member
        }
    }

    /// The lease and the NFS clients' records are on shared storage.
    private mutating func requireSharedStorage(or refusal: String) async throws {
        let unsafe = GD2Error(
            .conflict,
            "\(refusal): the shared storage volume must have bricks on three nodes and require a "
                + "majority of them for writes; otherwise, two nodes could take the gateway "
                + "address at the same time during a network partition")
        let existing = try await core.sharedStorage()
        if let volume = existing {
            guard FailoverOptions.hasMajorityQuorum(volume) else { throw unsafe }
            if volume.head.state != .started {
                describe(.start, "volume/\(volume.name)", "volume \(volume.name) would be started")
                preparations.append { [core] in try await core.setStarted(true, volume, for: $0) }
            }
            return tune(volume, defaults: FailoverOptions.timeouts)
        }
        let usable = try await core.peers().values.filter { !$0.isWitness && !$0.isInMaintenance }
        let paths = await core.query(SharedStorageCalls.brickPath, true, on: Set(usable.map(\.id)))
        guard paths.compactMapValues({ try? $0.get() }).count >= 3,
            let enabling = try SharedStorageChange([SharedStorage.optionKey: "enable"], core)
        else { throw unsafe }
        plan.changes += try await enabling.plan()
        preparations.append { [core] call in
            try await enabling.apply(for: call)
            let volume = try await core.volume(SharedStorage.volumeName)
            guard FailoverOptions.hasMajorityQuorum(volume) else { throw unsafe }
            try await core.setOptions(FailoverOptions.timeouts, of: volume, for: call)
        }
    }

    private mutating func update(_ gateway: ExportGateway, event name: String) {
        new.gateways[gateway.name.key] = gateway
        gateways.insert(gateway.name.key)
        events.append(gateway.event(name))
        goal.needsAddress = true
    }

    private func nodeNames(of gateway: ExportGateway) -> String {
        gateway.members.map { core.peerName($0.peer) }.joined(separator: ", ")
    }
}

extension ExportGateway {
    fileprivate func event(_ verb: String) -> FeatureEvent {
        FeatureEvent(
            "gateway.\(verb)", gluster: nil,
            data: ["gateway.name": "\(name)", "address": "\(address)"])
    }
}

extension GatewaySite {
    /// Debian starts these services when their packages are installed.
    fileprivate func requirePorts(for needs: GatewayCalls.Needs) throws(GD2Error) {
        let ports = [(needs.nfs, 2_049, "nfs-ganesha or nfs-server"), (needs.smb, 445, "smbd")]
        for (isNeeded, port, units) in ports where isNeeded && busyPorts.contains(port) {
            throw GD2Error(
                .conflict,
                "another service is listening on port \(port) on all addresses; "
                    + "stop and disable \(units) (systemctl disable --now UNIT)")
        }
    }
}

extension [Export] {
    /// For example `exports a, b and 3 more`.
    var listed: String {
        let names = map(\.name).sorted().prefix(5).map(\.description).joined(separator: ", ")
        return (count == 1 ? "export " : "exports ") + names
            + (count > 5 ? " and \(count - 5) more" : "")
    }
}

import Feature
import FoundationEssentials
import GD2Error
import GlusterModel
import RESTAPI
import StoreAPI
import StoreMirror

/// Locks a stolen disk out of the store, then records every credential that it could read.
///
/// Admin access and node keys lead to each other: an admin can join a machine, and a node can read
/// the cluster secret. So admin access is revoked without a successor until the CAs are new, and no
/// secret is replaced before then.
struct TheftResponse: Sendable {
    let inventory: CredentialInventory

    private var core: FeatureCore { inventory.core }
    private var local: LocalStore { inventory.local }

    var reconciler: ControlReconciler {
        ControlReconciler(
            CredentialRoutes.name,
            summary: "Locks out stolen nodes, and repeats revocations after a store restore.",
            schedule: .afterChanges(Limits.theftPoll), deadline: .seconds(120)
        ) { (_: ControlContext) -> [ReconcilerRun] in
            if inventory.ledger.isAheadOfStore {
                guard core.isOpen(CredentialRoutes.gate) else { return [] }
                return [ReconcilerRun { try await repeatRevocations() }]
            }
            guard inventory.ledger.current.openTheft != nil, inventory.isWatcher else { return [] }
            return [ReconcilerRun { try await advance() }]
        }
    }

    func report(_ request: StolenNodeReq, for call: RouteCall?) async throws
        -> CredentialRoutes.Effects
    {
        let peer = try await stolenPeer(request)
        let name = peer?.name ?? request.node
        var effects = try await plan(name, isMember: peer != nil)
        // First, because the record of the theft may start the CA rotation.
        await revokeRootKeys(for: call, &effects)
        guard call != nil else { return effects }
        effects.outcome.changed += try await core.exclusively(CredentialRoutes.name) {
            () async throws -> [String] in
            try await local.updateLedger { ledger in
                let next = (ledger.theft?.reportedMs ?? 0) &+ 1
                var theft = Theft(name: name, reportedMs: max(Date.nowMs, next))
                theft.machines = ledger.openTheft?.machines ?? [:]
                if let peer {
                    theft.machines["\(peer.id)"] = peer.installation
                } else {
                    // Corrects a report that was made after the machine had been replaced.
                    for node in members(of: theft) where node.name == name {
                        theft.machines["\(node.id)"] = nil
                    }
                }
                ledger.theft = theft
            }
            return try await revokeAdminAccess()
        }
        try await core.emit(
            [FeatureEvent("credential.exposed", gluster: nil, data: ["name": name])], of: nil)
        return effects
    }

    func requireContained() async throws {
        var ledger = try await storedLedger()
        ledger.merge(inventory.ledger.current)
        guard let theft = ledger.openTheft else { return }
        let next = finding(theft)
        throw GD2Error(
            .conflict,
            "cannot replace credentials yet: the keys of \(theft.name) could read the new values; "
                + "\(next.next) \(next.command)")
    }

    func finding(_ theft: Theft) -> FindingInfo {
        let member = members(of: theft).first?.name
        let next =
            member.map { "replace \($0) with glustercli peer replace or, if it has no bricks, run" }
            ?? "wait for the CA rotation; to check progress, run"
        return FindingInfo(
            code: "STOLEN_KEYS_TRUSTED", severity: "error", kind: "cluster", name: nil,
            why: "\(theft.name) was reported stolen, and its keys can still read the store",
            next: next,
            command: member.map { "glustercli peer remove \($0) --force" }
                ?? "glustercli cluster ca show")
    }

    /// Takes the next step of the open theft, if that step is due.
    func advance() async throws {
        let ledger = inventory.ledger.current
        guard let theft = ledger.openTheft, members(of: theft).isEmpty else { return }
        let found = try await local.calls.authorities()
        let authority = ClusterCACredentials.credential(found)
        if theft.phase == .removing { return try await move(theft, to: .rotating, [authority]) }
        // gd2-store rotates the CAs itself after the removal of a node that had their keys.
        guard authority.progress == nil, found.removed.isEmpty else { return }
        if ledger.isExposed(authority), try await !isExternal() {
            _ = try await local.calls.exchangeAuthorities(isDryRun: false)
            return
        }
        try await core.exclusively(CredentialRoutes.name) { () async throws -> Void in
            guard try await storedLedger().theft == theft else { return }
            // Until now, the stolen keys could write new tokens or a new secret to the store.
            _ = try await revokeAdminAccess()
            let listing = await inventory.list(inventory.stored)
            if let error = listing.errors.first { throw error }
            try await move(theft, to: .contained, listing.credentials.filter { $0.isShared })
        }
    }

    /// Writes this node's ledger to a restored store, and revokes the tokens that came back.
    func repeatRevocations() async throws {
        let known = inventory.ledger.current
        let (users, joins) = (
            UserTokenCredentials(local: local), JoinTokenCredentials(local: local)
        )
        for token in try await users.list(core) where known.isRetired(token) {
            try await users.revoke(token)
        }
        for token in try await joins.list(core) where known.isRetired(token) {
            try await joins.revoke(token)
        }
        let sessions = try await core.cluster.keys().webSessions
        try await local.updateLedger(adding: [.deletePrefix(sessions)]) { $0.merge(known) }
    }

    private func stolenPeer(_ request: StolenNodeReq) async throws -> Peer? {
        guard request.gone != true else {
            guard request.node.wholeMatch(of: /[A-Za-z0-9._:-]{1,253}/) != nil else {
                throw GD2Error(
                    .invalid,
                    "invalid name: expected 1 to 253 letters, digits or . _ : - characters")
            }
            return nil
        }
        let peer: Peer
        do throws(GD2Error) { peer = try await core.peer(request.node) } catch {
            guard error.code == .notFound else { throw error }
            throw GD2Error(.notFound, "\(error.message). If it was already removed, add --gone")
        }
        guard peer.id != core.cluster.reader.current.identity?.peer else {
            throw GD2Error(
                .invalid,
                "cannot report \(peer.name) as stolen on that node itself; use another node, or "
                    + "add --gone if this machine has replaced the stolen one")
        }
        return peer
    }

    private func plan(_ name: String, isMember: Bool) async throws -> CredentialRoutes.Effects {
        var effects = CredentialRoutes.Effects()
        let joinTokens = try await JoinTokenCredentials(local: local).list(core)
        let tokens = try adminTokens() + joinTokens
        effects.plan.changes = [
            .loss(
                of: "credential/\(RESTSecret.kind)",
                "the cluster secret would be revoked, and all web sessions would end")
        ]
        effects.plan.changes += tokens.map { $0.loss }
        if isMember { effects.note("next, remove or replace \(name)") }
        if try await isExternal() {
            effects.note(
                "the cluster's CA cannot be rotated with an external etcd; before you replace any "
                    + "credential, revoke the node's etcd certificate and limit TCP port 24008 to "
                    + "the remaining nodes")
        } else {
            effects.note(
                "once \(name) is gone, gd2 rotates the CAs, and then revokes admin tokens and join "
                    + "tokens again; until then, run commands on a node")
        }
        effects.note(
            "change the secrets on that disk that gd2 does not manage: the probe token, SSH keys, "
                + "your own TLS keys and client certificates, and passwords in volume options")
        effects.note("glustercli doctor shows what is left to do")
        return effects
    }

    /// The stolen machines that are still in the cluster.
    private func members(of theft: Theft) -> [Peer] {
        core.cluster.reader.current.peers.values
            .filter { theft.machines["\($0.id)"] == $0.installation }.sorted { $0.name < $1.name }
    }

    private func move(_ theft: Theft, to phase: Theft.Phase, _ exposed: [Credential]) async throws {
        try await local.updateLedger { ledger in
            guard ledger.theft == theft else { return }
            ledger.expose(exposed)
            ledger.theft?.phase = phase
        }
    }

    private func adminTokens() throws -> [Credential] {
        try UserTokenCredentials(local: local).tokens { $0.includes(.everything) }
    }

    /// glusterfind's keys give a root shell on every node, and so access to every new credential.
    private func revokeRootKeys(for call: RouteCall?, _ effects: inout CredentialRoutes.Effects)
        async
    {
        for source in inventory.stored where source.kinds == ["glusterfind-key"] {
            do {
                for key in try await source.list(core) {
                    let change = CredentialChange(.revoke, key, force: true)
                    let plan = try await source.apply(change, for: call, core)
                    effects.plan.changes += plan.changes
                    for note in plan.notes { effects.note(note) }
                    effects.outcome.changed.append(key.name)
                }
            } catch {
                effects.outcome.errors.append(
                    "cannot revoke glusterfind's SSH keys: \(GD2Error(converting: error).message); "
                        + "run this command again")
            }
        }
    }

    /// Revokes everything that can add a node, and returns the names.
    private func revokeAdminAccess() async throws -> [String] {
        try await RESTSecret(cluster: core.cluster, ledger: inventory.ledger)
            .overwrite(revoking: true)
        let admins = try adminTokens()
        for token in admins { try await UserTokenCredentials(local: local).revoke(token) }
        let joins = JoinTokenCredentials(local: local)
        let joinTokens = try await joins.list(core)
        for token in joinTokens { try await joins.revoke(token) }
        let all = admins + joinTokens
        try await local.updateLedger { $0.retire(all) }
        return [RESTSecret.kind] + all.map { $0.name }
    }

    private func storedLedger() async throws -> CredentialLedger {
        let key = CredentialLedger.key(try await core.cluster.keys())
        guard let record = try await local.store.get(key) else { return CredentialLedger() }
        return try RecordCoding.decode(CredentialLedger.self, from: record.value)
    }

    private func isExternal() async throws -> Bool {
        try await local.calls.members().external != nil
    }
}

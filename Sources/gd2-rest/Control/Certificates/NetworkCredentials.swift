import EventLoops
import Feature
import GD2Error
import GlusterModel
import Networks
import RESTAPI
import StoreAPI
import StoreMirror
import StoreSchema

/// The CA of the networks with TLS, this node's brick certificate and the clients' certificates.
struct NetworkCredentials: Credentials {
    private static let authority = "network-ca"
    private static let command = "glustercli credential replace network-ca"
    private static let connectionNote =
        "existing TLS connections last until their brick restarts; to close them, run glustercli "
        + "peer maintenance enter, then exit, on one node at a time"

    let changes: CertificateChanges

    var kinds: [String] { [Self.authority, "brick-certificate", "client-certificate"] }

    func list(_ core: any VolumeCore) async throws(GD2Error) -> [Credential] {
        do {
            let state = try changes.cluster.current()
            let keys = try await changes.cluster.keys()
            let values = changes.cluster.mirror.view.values
            guard let own = state.selfPeer,
                values[keys.networks] != nil || values[keys.certificateState] != nil
            else { return [] }
            let registry = try await changes.registry()
            let clients = Self.clients(registry)
            // An older gd2-brickd does not support the query.
            do throws(GD2Error) { try await core.require(.dependents) } catch {
                if error.code == .conflict { return clients }
                throw error
            }
            let found = await core.query(DataPathCalls.trust, registry.state.trusted, on: [own.id])
            guard let trust = try found[own.id]?.get() else { return clients }
            return Self.servers(trust, registry, node: state.networks.hasTLS ? own.name : nil)
                + clients
        } catch { throw GD2Error(converting: error) }
    }

    static func clients(_ registry: CertificateRegistry) -> [Credential] {
        let all = registry.clients.merging(registry.expired) { valid, _ in valid }
        return all.sorted { $0.key < $1.key }.map { name, issued in
            var credential = Credential(
                kind: "client-certificate", subject: name, grants: "mounts from networks with TLS",
                versions: issued.map(\.serial),
                replacement: .command("glustercli certificate create \(name)"),
                revocation: .builtIn, expires: issued.last?.endSeconds)
            credential.isShared = false
            credential.elsewhere = "install the new files on client \(name)"
            return credential
        }
    }

    /// `node` is nil if its certificate is unused, and therefore not renewed.
    private static func servers(
        _ trust: DataPathCalls.NodeTrust, _ registry: CertificateRegistry, node: String?
    ) -> [Credential] {
        guard let oldest = trust.authorities.first else { return [] }
        var signer = Credential(
            kind: authority, grants: "certificates for networks with TLS",
            versions: trust.authorities.map(\.serial), replacement: .builtIn,
            expires: oldest.endSeconds)
        if !registry.clients.isEmpty {
            signer.elsewhere = "install a new certificate on each client that uses TLS"
        }
        if registry.state.isRotating { signer.progress = nextStep(registry) }
        guard let node, let own = trust.own else { return [signer] }
        var brick = Credential(
            kind: "brick-certificate", subject: node, grants: "a node's access to bricks over TLS",
            versions: [own.serial], replacement: .command(command), expires: own.endSeconds)
        brick.isRenewed = true
        brick.isShared = false
        return [signer, brick]
    }

    private static func nextStep(_ registry: CertificateRegistry) -> String {
        registry.clients.isEmpty
            ? "when all nodes are up, run \(command) again"
            : "run glustercli certificate create for each client in glustercli certificate list, "
                + "install the files, then run \(command) again"
    }

    func apply(_ change: CredentialChange, for call: RouteCall?, _ core: any VolumeCore)
        async throws(GD2Error) -> DryRunInfo
    {
        do {
            guard let name = change.credential.subject else {
                return try await replace(force: change.force, isDryRun: call == nil, core)
            }
            var registry = try await changes.registry(of: name)
            try registry.revoke(name)
            if call != nil { try await changes.revoke(name) }
            return DryRunInfo(changes: [Self.lockout(name)], notes: [Self.connectionNote])
        } catch { throw GD2Error(converting: error) }
    }

    private static func lockout(_ name: String) -> PendingChange {
        .loss(of: "certificate/\(name)", "client \(name) would be unable to connect with TLS")
    }

    /// Only the user can tell when clients have installed their files, so that takes a second call.
    private func replace(force: Bool, isDryRun: Bool, _ core: any VolumeCore) async throws
        -> DryRunInfo
    {
        let object = "credential/\(Self.authority)"
        var registry = try await changes.registry()
        var plan = DryRunInfo(changes: [])
        let begins = !registry.state.isRotating
        if begins {
            try registry.beginRotation()
            plan.changes.append(PendingChange(.create, object, "nodes would trust a new CA"))
            if !isDryRun { try await changes.update { try $0.beginRotation() } }
            guard force || registry.clients.isEmpty else {
                plan.notes = [Self.nextStep(registry)]
                return plan
            }
        }
        let trusted = registry.state.trusted
        try registry.finishRotation(force: force)
        if !(begins && isDryRun), let node = try await laggingNode(trusted, core), !force {
            let text = "node \(node) has not installed the new CA; when it is up, run "
            guard begins else { throw GD2Error(.conflict, text + "the command again") }
            plan.notes = [text + "\(Self.command) again"]
            return plan
        }
        plan.changes.append(PendingChange(.set, object, "the old CA would be retired"))
        plan.changes += registry.clients.keys.filter(registry.isOutdated).sorted().map(Self.lockout)
        plan.notes = [Self.connectionNote]
        if !isDryRun { try await changes.update { try $0.finishRotation(force: force) } }
        return plan
    }

    /// Waits briefly for all nodes to trust both CAs, and returns the name of one that does not.
    private func laggingNode(_ trusted: [Int], _ core: any VolumeCore) async throws -> String? {
        let state = try changes.cluster.current()
        guard state.networks.hasTLS else { return nil }
        var pending = Set(state.peers.values.filter { !$0.isWitness }.map(\.id))
        let clock = ServiceClock.system
        let deadline = clock.now() + Limits.networkTrustWait
        while true {
            for (peer, answer) in await core.query(DataPathCalls.trust, trusted, on: pending) {
                guard case .success(let trust) = answer, trust.installed == trust.authorities,
                    trust.installed.count == trusted.count
                else { continue }
                pending.remove(peer)
            }
            if pending.isEmpty || clock.now() > deadline { break }
            try await clock.sleep(.milliseconds(500))
        }
        return pending.map { core.peerName($0) }.min()
    }
}

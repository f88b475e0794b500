import Feature
import GD2Error
import GlusterModel
import Networks
import RESTAPI
import StoreAPI
import StoreMirror

/// Lists every way to reach a volume's files.
struct AccessSurvey: Sendable {
    let core: FeatureCore

    /// Throws if the list would be incomplete.
    func list(_ name: String) async throws -> [AccessInfo] {
        let volume = try await core.volume(name)
        let state = try core.cluster.current()
        try state.requireNetworks(to: "list the clients of volume \(volume.name)")
        var found: [AccessInfo] = Self.mounts(of: volume, state.networks)
        if volume.head.state == .started {
            let check = VolfileProblems(cluster: core.cluster, nodes: core.nodes)
            for problem in try await check.problems(of: name) {
                let admits = "possibly its earlier clients: \(problem.message)"
                found.append(AccessInfo("unapplied", problem.node, admits: admits, isOpen: true))
            }
        }
        for part in core.features {
            if let gate = part.feature.gate, !core.isOpen(gate) { continue }
            guard let source = part.dependents else { continue }
            found += try await source.access(to: volume, core)
        }
        for claim in ClaimDependents.of(volume) {
            let admits = "containers on the hosts that can mount the volume"
            found.append(AccessInfo(claim.kind, claim.name, admits: admits))
        }
        return found + users(of: volume)
    }

    private static func mounts(of volume: Volume, _ networks: NetworkMap) -> [AccessInfo] {
        let name = "\(volume.name)"
        let nodes = AccessInfo("nodes", name, admits: "root on every node")
        guard !volume.isSharedStorage else { return [nodes] }
        let isOpen = volume.accessRules.isOpen
        var found = [
            AccessInfo("mount", name, admits: clients(of: volume, networks), isOpen: isOpen)
        ]
        for (kind, option) in [("gfproxyd", "config.gfproxyd"), ("snapd", "features.uss")]
        where volume.options[option] == "on" {
            found.append(
                AccessInfo(kind, name, admits: "the clients of the volume", isOpen: isOpen))
        }
        return found + [nodes]
    }

    /// Describes the rules that Volgen writes (ServerAccess.swift).
    private static func clients(of volume: Volume, _ networks: NetworkMap) -> String {
        let rules = volume.accessRules
        let listed: String = rules.options[AccessRules.allowKey] ?? "*"
        let names: String? = rules.options[AccessRules.namesKey]
        var text: String = listed == "*" ? "any host" : listed
        if rules.isClosed { text = "no hosts" }
        if let allowed = volume.allowedNetworks {
            text += " in network " + allowed.joined(separator: " or ")
        }
        // A listed certificate needs no listed address (GlusterFS login.c, `gf_auth`).
        if volume.encryptsAll {
            if listed != "*" || volume.allowedNetworks != nil {
                text = (rules.isClosed ? "" : "\(text) and ") + "the nodes' addresses"
            }
            text = names.map { "certificates \($0) at any host" } ?? "\(text), with a certificate"
        } else if let names, networks.hasTLS {
            text += " without TLS, and certificates \(names) at any host"
        } else if networks.serversEncrypt, !rules.isClosed, !rules.isOpen {
            text += ", and network back"
        }
        if let rejected = rules.options[AccessRules.rejectKey] { text += "; except \(rejected)" }
        let encrypted: [String] = networks.networks.filter { $0.tls == .required }.map(\.name)
        if !encrypted.isEmpty { text += "; TLS required in " + encrypted.joined(separator: ", ") }
        for key in ["server.root-squash", "server.all-squash"] where rules.isOn(key) {
            text += "; \(key)"
        }
        if rules.options["server.dynamic-auth"] != nil, !rules.isOn("server.dynamic-auth") {
            text += "; also clients that are already connected (server.dynamic-auth is off)"
        }
        return text
    }

    private func users(of volume: Volume) -> [AccessInfo] {
        let view = core.cluster.mirror.view
        guard let keys = view.identity?.keys else { return [] }
        var found: [AccessInfo] = []
        for record in view.values.below(keys.users) {
            // A user whose record is damaged cannot sign in.
            guard let user = try? RecordCoding.decode(StoredUser.self, from: record.value),
                user.grant.covers("\(volume.name)")
            else { continue }
            let admits = "the REST API as \(user.grant.role.rawValue) of \(user.grant.scope)"
            found.append(AccessInfo("user", user.name, admits: admits))
        }
        return found.sorted { $0.name < $1.name }
    }
}

import CLIClient
import ClusterFormat
import FeatureAPI
import Formats
import GD2Error
import Networks
import RESTAPI

/// The names of gateways, exports and SMB users ignore case.
extension ApplyPlanner {
    func planExports() {
        var addresses: [String: String] = [:]
        for gateway in live.gateways { addresses[gateway.name.lowercased()] = gateway.address }
        for gateway in file.gateways {
            addresses[gateway.name.lowercased()] = gateway.address
            let old = live.gateways.first { $0.name.lowercased() == gateway.name.lowercased() }
            visit("gateway/\(old?.name ?? gateway.name)", at: ["gateways", gateway.name]) {
                try planGateway(gateway, old)
            }
        }
        // An automatic ID could take one that a later user needs.
        let numbered = file.smbUsers.filter { $0.uid != nil }
        for user in numbered + file.smbUsers.filter({ $0.uid == nil }) {
            let old = live.smbUsers.first { $0.name.lowercased() == user.name.lowercased() }
            visit("smb-user/\(old?.name ?? user.name)", at: ["smb-users", user.name]) {
                try planUser(user, old)
            }
        }
        let exports = Dictionary(grouping: live.exports) { $0.name.lowercased() }
        for export in file.exports {
            let old = exports[export.name.lowercased()]?.first
            visit("export/\(old?.name ?? export.name)", at: ["exports", export.name]) {
                guard let address = addresses[export.gateway.lowercased()] else {
                    return reject("gateway \(export.gateway) does not exist", at: "gateway")
                }
                let options = exportOptions(export, isIPv6: address.contains(":"))
                if let old {
                    try planExport(export, options, old)
                } else {
                    try planNewExport(export, options)
                }
            }
        }
    }

    private func planGateway(_ gateway: ClusterFile.Gateway, _ old: GatewayInfo?) throws {
        let members: [String]? = try gateway.nodes?.map { try nodes.resolve($0) }
        let effect = ApplyStep.Effect.gateway(gateway.name.lowercased())
        guard let old else {
            let body = GatewayCreateReq(
                name: gateway.name, address: gateway.address,
                nodes: members ?? Array(storageNodes.prefix(ApplyLimits.gatewayNodes)))
            return add(
                .gateway, .create, "create gateway \(gateway.name) at \(gateway.address)",
                API.gatewayCreate(body: body), needs: [.nodes], provides: [effect])
        }
        requireSame(
            "address", Self.floating(gateway.address), Self.floating(old.address),
            otherwise: "run glustercli gateway delete \(old.name) first")
        // gd2 reorders the nodes when it creates or moves a gateway.
        var changed = ChangedKeys()
        changed.compareLists("nodes", members?.sorted(), old.nodes.map(\.name).sorted())
        guard let members, !changed.isEmpty else { return }
        add(
            .gateway, .set, "change gateway \(old.name): \(changed)",
            try API.gatewayEdit(old.name, body: GatewayEditReq(nodes: members)), needs: [.nodes],
            provides: [effect])
    }

    private static func floating(_ text: String) -> String {
        let host = String(text.prefix { $0 != "/" })
        guard let address = IPAddress(host), let subnet = try? Subnet(text) else { return text }
        return "\(address)/\(subnet.length)"
    }

    private func planUser(_ user: ClusterFile.SMBUser, _ old: SMBUserInfo?) throws {
        if let old {
            let advice = "run glustercli smb-user delete \(old.name) first"
            requireSame("uid", user.uid, old.uid, otherwise: advice)
            requireSame("gid", user.gid, old.gid, otherwise: advice)
        } else if let password = secret("password-file", user.passwordFile, isRequired: true) {
            var body = SMBUserCreateReq(name: user.name, password: password.line)
            (body.uid, body.gid) = (user.uid, user.gid)
            add(
                .smbUser, .create, "create SMB user \(user.name)", API.smbUserCreate(body: body),
                provides: [.smbUsers])
        }
        guard let groups = user.groups, Set(groups) != Set(old?.groups ?? []) else { return }
        add(
            .export, .set, "set the groups of SMB user \(user.name) to \(groups)",
            try API.smbUserGroups(user.name, body: SMBGroupsReq(groups: groups)), needs: [.smbUsers]
        )
    }

    private func exportOptions(_ export: ClusterFile.Export, isIPv6: Bool) -> ExportOptions {
        var options = ExportOptions()
        switch export.clients {
        case .only(let list): options.clients = list
        case .all: options.clients = export.nfs ? [isIPv6 ? "::/0" : "0.0.0.0/0"] : []
        }
        (options.readOnly, options.rootSquash) = (export.readOnly, export.rootSquash)
        (options.reservedPort, options.guest) = (export.reservedPort, export.guest)
        (options.users, options.previousVersions) = (export.users, export.previousVersions)
        guard let users = export.users else { return options }
        let known: [String] = live.smbUsers.map(\.name) + file.smbUsers.map(\.name)
        for name in Set(Self.lowercased(users)).subtracting(Self.lowercased(known)).sorted() {
            reject("SMB user \(name) does not exist; add it under smb-users", at: "users")
        }
        return options
    }

    private func planNewExport(_ export: ClusterFile.Export, _ options: ExportOptions) throws {
        try requireStarted(export.volume)
        var body = ExportCreateReq(volume: export.volume, gateway: export.gateway)
        (body.name, body.path) = (export.name, export.path)
        (body.nfs, body.smb) = (export.nfs, export.smb)
        body.options = options
        let protocols = export.nfs ? (export.smb ? "NFS and SMB" : "NFS") : "SMB"
        var clients = "all"
        if case .only(let list) = export.clients { clients = list.joined(separator: ",") }
        add(
            .export, .create, "create export \(export.name) (\(protocols), clients: \(clients))",
            API.exportCreate(body: body),
            needs: [.started(export.volume), .gateway(export.gateway.lowercased()), .smbUsers],
            provides: [.directories(volume: export.volume)])
    }

    private func planExport(
        _ export: ClusterFile.Export, _ options: ExportOptions, _ old: ExportInfo
    )
        throws
    {
        let advice = "run glustercli export delete \(old.name) first"
        requireSame("volume", export.volume, old.volume, otherwise: advice)
        requireSame("path", export.path, old.path, otherwise: advice)
        requireSame(
            "gateway", export.gateway.lowercased(), old.gateway.lowercased(), otherwise: advice)
        let actual = old.options
        var changed = ChangedKeys()
        changed.compare("nfs", export.nfs, old.nfs)
        changed.compare("smb", export.smb, old.smb)
        changed.compareLists(
            "clients", Self.subnets(options.clients ?? []), Self.subnets(actual.clients ?? []))
        changed.compareLists(
            "users", options.users.map { Self.lowercased($0) }, Self.lowercased(actual.users ?? []))
        changed.compare("read-only", options.readOnly, actual.readOnly)
        changed.compare("root-squash", options.rootSquash, actual.rootSquash)
        changed.compare("reserved-port", options.reservedPort, actual.reservedPort)
        changed.compare("guest", options.guest, actual.guest)
        changed.compare("previous-versions", options.previousVersions, actual.previousVersions)
        guard !changed.isEmpty else { return }
        // The dry run reports only wider access, and a removed protocol.
        var risks: [PendingChange] = []
        if Self.narrows(options, from: actual) {
            risks = [risk("clients of export \(old.name) could lose access")]
        }
        var body = options
        if export.nfs != old.nfs { body.nfs = export.nfs }
        if export.smb != old.smb { body.smb = export.smb }
        add(
            .export, .set, "change export \(old.name): \(changed)",
            try API.exportEdit(old.name, body: body), needs: export.users == nil ? [] : [.smbUsers],
            risks: risks)
    }

    private static func narrows(_ new: ExportOptions, from old: ExportOptions) -> Bool {
        // An empty list admits all.
        func drops(_ new: [String], _ old: [String]) -> Bool {
            !new.isEmpty && (old.isEmpty || !Set(old).isSubset(of: new))
        }
        let limits: [KeyPath<ExportOptions, Bool?>] = [\.readOnly, \.rootSquash, \.reservedPort]
        for key in limits where new[keyPath: key] == true && old[keyPath: key] != true {
            return true
        }
        if new.guest == false, old.guest == true { return true }
        return drops(subnets(new.clients ?? []), subnets(old.clients ?? []))
            || drops(lowercased(new.users ?? []), lowercased(old.users ?? []))
    }
}

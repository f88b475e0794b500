import Feature
import FeatureAPI
import FeatureModel
import GD2Error
import GlusterModel
import Networks
import RESTAPI
import StoreSchema

extension ExportChange {
    mutating func createExport(_ request: ExportCreateReq) async throws {
        let gateway = try old.gateway(request.gateway)
        let volume = try await core.startedVolume(request.volume)
        let path = try VolumePath(validating: request.path ?? "/")
        let name = try Self.name(request, volume, path)
        var export = Export(
            id: nextExportID, name: name, gateway: gateway.name, volume: volume.name, path: path)
        (export.nfs, export.smb) = (request.nfs ?? false, request.smb ?? false)
        guard export.hasValidPath else {
            throw GD2Error(
                .invalid,
                "invalid path: a path must be at most \(ExportLimits.pathBytes) bytes long "
                    + "and must not contain control characters")
        }
        let refusal = "cannot export \(export.source)"
        guard request.options?.nfs == nil, request.options?.smb == nil else {
            throw GD2Error(.invalid, "\(refusal): put \"nfs\" and \"smb\" outside \"options\"")
        }
        try requireCapacity(for: export, of: volume, or: refusal)
        try set(request.options ?? ExportOptions(), of: &export, or: refusal)
        try await setReservedPort(request.options?.reservedPort, of: &export, or: refusal)
        let sites = try await sites(
            on: gateway.peers, of: gateway, nfs: export.nfs, smb: export.smb, or: refusal)
        guard let node = sites.keys.min() else {
            throw GD2Error(
                .unavailable, "\(refusal): all nodes of gateway \(gateway.name) are unreachable")
        }
        try await requireDirectory(of: export, on: node, or: refusal)
        noteSeparateLocks(of: export)
        noteSharedFiles(of: export)
        plan.notes += OpenVolumes.notes(for: export, of: volume)
        if volume.topology.layout == .distribute {
            plan.notes.append(
                "volume \(volume.name) has no redundancy; "
                    + "if a node fails, the files on that node become unavailable")
        }
        try tune(volume, for: export, on: gateway, or: refusal)
        describe(
            .create, "export/\(name)",
            "\(export.source) would be exported as \(name) at \(gateway.address.host)")
        new.counters.lastExportID = export.id
        update(export, event: "created")
        (goal.needsAddress, goal.export) = (true, name)
        createdName = name
    }

    mutating func editExport(_ name: String, _ options: ExportOptions) async throws {
        var export = try old.export(name)
        let (before, refusal) = (export, "cannot change export \(export.name)")
        export.setProtocols(nfs: options.nfs ?? export.nfs, smb: options.smb ?? export.smb)
        guard export.nfs || export.smb else {
            throw GD2Error(
                .invalid,
                "\(refusal): it needs NFS or SMB; to stop serving it, run "
                    + "glustercli export delete \(export.name)")
        }
        try set(options, of: &export, or: refusal)
        try await setReservedPort(options.reservedPort, of: &export, or: refusal)
        // A repeated request waits for the gateway again.
        gateways = [export.gateway.key]
        guard export != before else { return }
        let gateway = try old.gateway(export.gateway.key)
        let addsProtocol = export.addsProtocol(to: before)
        if addsProtocol {
            try requireOneSamba(for: export, or: refusal)
            let sites = try await sites(
                on: gateway.peers, of: gateway, nfs: export.nfs, smb: export.smb, or: refusal)
            if let node = sites.keys.min(), !volumes.isPaused(export) {
                try await requireDirectory(of: export, on: node, or: refusal)
            }
            noteSeparateLocks(of: export)
            goal.export = export.name
        }
        if addsProtocol || export.previousVersions {
            let volume = try await core.volume("\(export.volume)")
            try tune(volume, for: export, on: gateway, or: refusal)
        }
        describe(.set, "export/\(export.name)", "export \(export.name) would be changed")
        update(export, event: "changed")
        if before.addsProtocol(to: export) {
            let title = export.nfs ? "SMB" : "NFS"
            plan.changes.append(
                PendingChange.loss(
                    of: "protocol/\(export.name)",
                    "export \(export.name) would lose its \(title) clients and options"))
        }
        if export.widensAccess(from: before) {
            events.append(export.event("widened"))
            describe(
                .set, "access/\(export.name)",
                "export \(export.name) would admit clients, users or operations that it now rejects"
            )
        }
        noteSharedFiles(of: export)
        plan.notes += OpenVolumes.notes(for: export, of: volumes.volume(of: export))
        if before.smb, export.smb, !volumes.isPaused(export) {
            plan.notes.append("SMB clients of export \(export.name) must reconnect")
        }
    }

    mutating func deleteExport(_ name: String) throws {
        let export = try old.export(name)
        describe(
            .delete, "export/\(export.name)",
            "export \(export.name) would be deleted; the files stay in \(export.source)")
        update(export, event: "deleted")
        new.exports[export.name.key] = nil
    }

    /// IDs are reused only after all 65,535 have been used, so old file handles stay invalid.
    private var nextExportID: Int {
        let used = Set(old.exports.values.map(\.id))
        var id = old.counters.lastExportID
        repeat { id = max(id, 0) % 65_535 + 1 } while used.contains(id)
        return id
    }

    private static func name(_ request: ExportCreateReq, _ volume: Volume, _ path: VolumePath)
        throws(GD2Error) -> ExportName
    {
        let last = path.description.split(separator: "/").last.map(String.init)
        do { return try ExportName(request.name ?? last ?? "\(volume.name)", of: .export) } catch {
            guard request.name == nil else { throw error }
            throw GD2Error(.invalid, error.message + "; set the name with --name")
        }
    }

    private func requireCapacity(for export: Export, of volume: Volume, or refusal: String)
        throws(GD2Error)
    {
        guard export.nfs || export.smb else {
            throw GD2Error(.invalid, "\(refusal): pass --nfs, --smb or both")
        }
        guard !volume.isSharedStorage else {
            throw GD2Error(
                .invalid,
                "\(refusal): it is the cluster's shared storage volume, "
                    + "where the NFS and SMB gateways keep their own state")
        }
        if let other = old.exports[export.name.key] {
            throw GD2Error(
                .conflict,
                "\(refusal): export \(other.name) already exists; choose another name with --name")
        }
        guard old.exports.count < ExportLimits.exports else {
            throw GD2Error(.conflict, "\(refusal): the limit is \(ExportLimits.exports) exports")
        }
        try requireOneSamba(for: export, or: refusal)
    }

    /// Each gateway's Samba has its own table of open files.
    private func requireOneSamba(for export: Export, or refusal: String) throws(GD2Error) {
        let overlapping = old.exports.values.filter {
            $0.smb && export.smb && $0.gateway != export.gateway && $0.overlaps(export)
        }
        if let other = overlapping.min(by: { $0.name < $1.name }) {
            throw GD2Error(
                .conflict,
                "\(refusal): gateway \(other.gateway) already exports some of these files "
                    + "(\(other.source)) over SMB, and gateways do not share SMB locks; "
                    + "use --gateway \(other.gateway)"
            )
        }
    }

    /// Ganesha 4.3 takes an NFSv4 lock on a duplicate of the file descriptor and then closes it,
    /// which releases the lock on the bricks (FSAL/FSAL_GLUSTER/handle.c, `find_fd`).
    private mutating func noteSeparateLocks(of export: Export) {
        let others = old.exports.values.filter { other in
            other.name != export.name && other.overlaps(export)
                && (other.gateway != export.gateway || (other.nfs && export.smb)
                    || (other.smb && export.nfs))
        }
        if !others.isEmpty {
            plan.notes.append(
                "file locks on this export are not visible to clients of \(others.listed)")
        } else if export.nfs, export.smb {
            plan.notes.append("file locks are not shared between NFS and SMB clients")
        }
    }

    /// Neither server applies an export's options to clients that come through a parent directory.
    private mutating func noteSharedFiles(of export: Export) {
        let others = old.exports.values.filter { $0.name != export.name && $0.overlaps(export) }
        let (outer, inner) = (
            others.filter { $0.contains(export) && $0.permitsMore(than: export) },
            others.filter { export.contains($0) && export.permitsMore(than: $0) }
        )
        if !outer.isEmpty {
            plan.notes.append(
                "the exported files are also available through \(outer.listed), "
                    + "so clients can bypass this export's restrictions")
        }
        if !inner.isEmpty {
            plan.notes.append(
                "clients can bypass the restrictions of \(inner.listed), "
                    + "because this export includes the same files")
        }
    }

    /// Rejects a probable typo, such as 192.168.7.4/2 for /32, which would admit a huge range.
    private static func clientSubnet(_ text: String) throws(GD2Error) -> Subnet {
        let subnet: Subnet
        do { subnet = try Subnet(text) } catch { throw GD2Error(.invalid, "\(error)") }
        let typed = try? Subnet(String(text.prefix { $0 != "/" }))
        guard subnet.length >= (subnet.address.isIPv4 ? 8 : 32) || typed?.address == subnet.address
        else {
            throw GD2Error(
                .invalid,
                "client address \(text.debugDescription) would allow access from the whole subnet "
                    + "\(subnet); correct the prefix length, "
                    + "or specify \(subnet) to allow the whole subnet"
            )
        }
        return subnet
    }

    private func set(_ options: ExportOptions, of export: inout Export, or refusal: String)
        throws(GD2Error)
    {
        func require(_ condition: Bool, _ cause: String) throws(GD2Error) {
            guard condition else { throw GD2Error(.invalid, "\(refusal): \(cause)") }
        }
        if let clients = options.clients {
            try require(
                clients.count <= ExportLimits.clients,
                "--clients accepts at most \(ExportLimits.clients) entries; "
                    + "use subnets instead of individual addresses")
            export.clients = try clients.map(Self.clientSubnet)
        }
        if let users = options.users {
            export.users = try Set(users.map { $0.lowercased() }).sorted().map {
                name throws(GD2Error) in try old.user(name).name
            }
        }
        export.readOnly = options.readOnly ?? export.readOnly
        export.rootSquash = options.rootSquash ?? export.rootSquash
        export.guest = options.guest ?? export.guest
        export.previousVersions = options.previousVersions ?? export.previousVersions
        try require(
            !export.nfs || !export.clients.isEmpty,
            "an NFS export requires a list of allowed clients, such as --clients 192.168.7.0/24")
        // Ganesha cannot parse these prefix lengths (config_parsing/conf_lex.l, `CIDR`).
        try require(
            !export.nfs || !export.clients.contains { (100..<128).contains($0.length) },
            "NFS-Ganesha does not support IPv6 subnets from /100 to /127; "
                + "list the client addresses individually")
        try require(export.nfs || !export.rootSquash, "--root-squash applies only to NFS")
        try require(
            export.smb || !(export.guest || export.previousVersions || !export.users.isEmpty),
            "--guest, --users and --previous-versions apply only to SMB")
        try require(!export.guest || export.users.isEmpty, "--guest conflicts with --users")
        let host = try old.gateway(export.gateway.key).address.host
        try require(
            export.clients.isEmpty || export.clients.contains { $0.address.isIPv4 == host.isIPv4 },
            "--clients must include an address of the same IP version (IPv4 or IPv6) "
                + "as the gateway address \(host)")
    }

    /// An export that already serves NFS keeps its setting unless `requested` changes it.
    private mutating func setReservedPort(
        _ requested: Bool?, of export: inout Export, or refusal: String
    ) async throws(GD2Error) {
        guard export.nfs || requested != true else {
            throw GD2Error(.invalid, "\(refusal): --reserved-port applies only to NFS")
        }
        let servedNFS = old.exports[export.name.key]?.nfs == true
        if let requested {
            if requested { try await core.require(.dependents) }
            if requested, servedNFS, !export.requiresReservedPort {
                plan.notes.append("NFS clients that connect from a port above 1023 lose access")
            }
            export.requiresReservedPort = requested
        } else if export.nfs, !servedNFS {
            export.requiresReservedPort = try await ExportDependents.isGateOpen(core)
            guard !export.requiresReservedPort else { return }
            plan.notes.append(
                "any user of an allowed NFS client can claim any user ID; after upgrading all "
                    + "nodes, run glustercli export set \(export.name) --reserved-port")
        }
    }

    private mutating func requireDirectory(of export: Export, on node: PeerID, or refusal: String)
        async throws(GD2Error)
    {
        let directory = GatewayCalls.Directory(of: export)
        switch await core.query(GatewayCalls.directory, directory, on: [node])[node] {
        case .failure(let error): throw GD2Error(error.code, "\(refusal): \(error.message)")
        case nil: throw GD2Error(.unavailable, "\(refusal): \(core.peerName(node)) is unreachable")
        case .success(.writable): break
        case .success(.rootOnly):
            guard !export.readOnly, export.smb || export.rootSquash else { break }
            plan.notes.append(
                "only root can write to \(export.source); "
                    + "mount the volume and change the directory's owner or mode "
                    + "(SMB users have group ID \(SMBUser.sharedID))")
        case .success(.missing):
            describe(
                .create, "volume/\(export.volume)", "directory \(export.source) would be created")
            plan.notes.append("\(export.source) is a new directory, so the export is empty")
            preparations.append { [core] _ in
                try core.requireAll(
                    await core.perform(GatewayCalls.makeDirectory, directory, on: [node]),
                    or: refusal)
            }
        }
    }

    private mutating func tune(
        _ volume: Volume, for export: Export, on gateway: ExportGateway, or refusal: String
    ) throws(GD2Error) {
        var defaults: [String: String] = [:]
        // Lets Ganesha see other clients' changes. glusterd sets it with ganesha.enable
        // (glusterd-ganesha.c, `ganesha_manage_export`).
        if export.nfs { defaults["features.cache-invalidation"] = "on" }
        if export.previousVersions { try requireSnapshots(of: volume, on: gateway, or: refusal) }
        tune(
            volume, defaults: defaults,
            required: export.previousVersions ? ["features.uss": "on"] : [:])
    }

    /// A client uses the snapd of its own node, which runs only on nodes with a brick.
    func requireSnapshots(of volume: Volume, on gateway: ExportGateway, or refusal: String)
        throws(GD2Error)
    {
        if let peer = gateway.members.map(\.peer).first(where: { volume.bricks(of: $0).isEmpty }) {
            throw GD2Error(
                .conflict,
                "\(refusal): --previous-versions requires a brick of volume \(volume.name) "
                    + "on every gateway node, but \(core.peerName(peer)) has none")
        }
        guard volume.hasDefaultSnapshotDirectory else {
            throw GD2Error(
                .conflict,
                "\(refusal): --previous-versions requires features.snapshot-directory to be .snaps")
        }
    }

    private mutating func update(_ export: Export, event verb: String) {
        new.exports[export.name.key] = export
        gateways = [export.gateway.key]
        events.append(export.event(verb))
    }
}

extension Volume {
    var hasDefaultSnapshotDirectory: Bool {
        options["features.snapshot-directory", default: ".snaps"] == ".snaps"
    }
}

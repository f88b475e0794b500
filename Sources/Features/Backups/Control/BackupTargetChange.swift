import Feature
import FeatureAPI
import FeatureModel
import GD2Error
import GlusterModel
import RESTAPI

/// A validated request to add or change a target.
struct BackupTargetChange {
    private(set) var target: BackupTarget
    private(set) var notes: [String] = []
    private let location: BackupLocation
    private let isNew: Bool
    private var allowsRootDir = false
    private let core: any VolumeCore

    init(adding request: BackupTargetAddReq, _ core: any VolumeCore) async throws(GD2Error) {
        let name = request.name.lowercased()
        guard name.wholeMatch(of: /[a-z0-9][a-z0-9_-]{0,31}/) != nil, name.allSatisfy(\.isASCII)
        else {
            throw GD2Error(
                .invalid,
                "invalid target name: expected 1 to 32 letters, digits, hyphens or "
                    + "underscores, starting with a letter or digit")
        }
        location = try BackupLocation(request.url)
        (target, isNew, self.core) = (BackupTarget(name: name, url: location.url), true, core)
        allowsRootDir = request.allowRootDir == true
        try requireCapacity(in: await BackupRecords(core))
        var options = request.options
        if location.kind == .directory, options.nodes == nil { options.nodes = ["localhost"] }
        try await take(options)
    }

    init(editing name: String, _ options: BackupTargetOptions, _ core: any VolumeCore)
        async throws(GD2Error)
    {
        let peers = try await core.allPeers()
        target = try await BackupRecords(core).target(name).limited(to: peers)
        (location, isNew, self.core) = (try BackupLocation(target.url), false, core)
        try await take(options)
    }

    var plan: DryRunInfo {
        let text = "backup target \(target.name) would be \(isNew ? "added" : "changed")"
        return DryRunInfo(
            changes: [PendingChange(isNew ? .create : .set, "backup-target/\(target.name)", text)],
            notes: notes)
    }

    /// Opens the repository from each of the target's nodes, or from one if any node may use it.
    mutating func open(isDryRun: Bool) async throws(GD2Error) {
        do throws(GD2Error) {
            let nodes = BackupNodes(target: target, core: core)
            var spec = BackupSpec(.open, target)
            if isNew { spec.creation = isDryRun ? "dry-run" : "create" }
            spec.allowsRootDir = allowsRootDir
            var first = target.nodes.first
            if first == nil { first = try await nodes.choose() }
            guard let first else { return }
            let report = try await nodes.call(spec, on: first)
            if isNew { describe(report, on: first, isDryRun: isDryRun) }
            if target.hostKeys == nil, let fingerprint = report.fingerprint {
                notes.append(
                    "the server's SSH host key fingerprint is \(fingerprint); "
                        + "verify this fingerprint on the server")
            }
            guard let repository = report.repository else { return }
            guard isNew || repository == target.repository else { throw other(on: first) }
            (target.repository, target.hostKeys) = (repository, report.hostKeys)
            try await openOnOtherNodes()
        } catch { throw GD2Error(error.code, "\(refusal): \(error.message)") }
    }

    func store() async throws(GD2Error) -> BackupTargetInfo {
        try await BackupRecords.update(core) { records in
            if isNew { try requireCapacity(in: records) }
            var stored = isNew ? target : try records.target(target.name)
            (stored.secrets, stored.region) = (target.secrets, target.region)
            (stored.caCertificates, stored.hostKeys) = (target.caCertificates, target.hostKeys)
            stored.nodes = target.nodes
            records.targets[target.name] = stored
        }
        var info = target.info(core)
        info.notes = notes.isEmpty ? nil : notes
        return info
    }

    private var refusal: String { "cannot \(isNew ? "add" : "change") target \(target.name)" }

    private func openOnOtherNodes() async throws(GD2Error) {
        let (nodes, spec) = (BackupNodes(target: target, core: core), BackupSpec(.open, target))
        let errors = await Array(target.nodes.dropFirst()).gather { [self] node -> [GD2Error] in
            do throws(GD2Error) {
                let report = try await nodes.call(spec, on: node)
                return report.repository == target.repository ? [] : [other(on: node)]
            } catch { return [error] }
        }
        if let error = errors.min(by: { $0.message < $1.message }) { throw error }
    }

    private func other(on node: PeerID) -> GD2Error {
        GD2Error(
            .conflict,
            "the repository that \(core.peerName(node)) sees at \(target.url) is not this "
                + "target's repository; check that the URL points to the same storage on every "
                + "node that uses this target")
    }

    private mutating func describe(_ report: BackupReport, on node: PeerID, isDryRun: Bool) {
        let verb = isDryRun ? "would be" : "was"
        notes.append(
            report.isNew == true
                ? "\(target.url) had no backups, so a new repository \(verb) created"
                : "\(target.url) already has a backup repository, which this target will use; to "
                    + "list its backups, run glustercli backup list \(target.name)"
        )
        if let volume = report.volume {
            notes.append(
                "\(target.url) is on volume \(volume), "
                    + "so you cannot use this target to back up \(volume)")
        }
        if location.kind == .directory, target.nodes.count == 1 {
            notes.append(
                "only \(core.peerName(node)) will use this backup directory; if the directory is "
                    + "shared, use --nodes to list every node that mounts it")
        }
        notes.append(
            "KEEP A COPY OF THE PASSWORD OUTSIDE THIS CLUSTER. gd2 never displays the password. "
                + "If you lose the cluster, you cannot restore any backup without that copy")
    }

    private func requireCapacity(in records: BackupRecords) throws(GD2Error) {
        guard records.targets[target.name] == nil else {
            throw GD2Error(.conflict, "backup target \(target.name) already exists")
        }
        // Two nodes can have different directories with the same path.
        let twin = records.targets.values.first {
            $0.url == target.url && $0.repository == target.repository
        }
        if let twin {
            throw GD2Error(
                .conflict, "\(refusal): target \(twin.name) already uses the same repository")
        }
        guard records.targets.count < BackupLimits.targets else {
            throw GD2Error(.conflict, "\(refusal): the limit is \(BackupLimits.targets) targets")
        }
    }

    private mutating func take(_ options: BackupTargetOptions) async throws(GD2Error) {
        let (given, old) = (options.secrets ?? BackupSecrets(), target.secrets)
        target.secrets.password = given.password ?? old.password
        // One credentials file can serve several kinds of target.
        if location.kind == .s3 {
            target.secrets.accessKeyID = given.accessKeyID ?? old.accessKeyID
            target.secrets.secretAccessKey = given.secretAccessKey ?? old.secretAccessKey
            target.region = options.region ?? target.region
        }
        // ssh rejects a key with CRLF, or without a final newline.
        target.secrets.sshKey =
            given.sshKey.map { $0.replacing("\r\n", with: "\n") + "\n" } ?? old.sshKey
        target.caCertificates = options.caCertificates ?? target.caCertificates
        if options.newHostKey == true { target.hostKeys = nil }
        if let names = options.nodes {
            target.nodes = []
            for name in names {
                let peer = try await core.peer(name)
                try require(
                    !peer.isWitness,
                    "\(peer.name) is a witness (tiebreaker) node and cannot run backups")
                if !target.nodes.contains(peer.id) { target.nodes.append(peer.id) }
            }
        }
        try validate()
    }

    private func validate() throws(GD2Error) {
        let secrets = target.secrets
        try require(
            secrets.password?.isEmpty == false,
            "the credentials file must contain the line RESTIC_PASSWORD=..., which sets "
                + "the password that encrypts the backups")
        try require(
            location.kind != .s3
                || secrets.accessKeyID?.isEmpty == false
                    && secrets.secretAccessKey?.isEmpty == false,
            "the credentials file needs AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY")
        if location.kind == .sftp {
            try require(
                secrets.sshKey?.contains("PRIVATE KEY") == true,
                "SFTP needs a private key file; pass it with --ssh-key")
        } else {
            try require(secrets.sshKey == nil, "--ssh-key applies only to SFTP")
        }
        if let certificates = target.caCertificates {
            try require(
                location.kind == .s3 && certificates.contains("BEGIN CERTIFICATE")
                    && certificates.utf8.count <= BackupLimits.certificatesBytes,
                "--server-ca requires an S3 target and a PEM certificate file of at most 64 KiB")
        }
        let values = [
            secrets.password, secrets.accessKeyID, secrets.secretAccessKey, secrets.sshKey,
            target.region,
        ].compactMap(\.self)
        try require(
            values.allSatisfy { $0.utf8.count <= BackupLimits.secretBytes && !$0.utf8.contains(0) },
            "each credential must be at most 16 KiB and must not contain NUL bytes")
        try require(
            location.kind != .directory || !target.nodes.isEmpty,
            "a directory target needs at least one node that can access the directory (--nodes)")
    }

    private func require(_ condition: Bool, _ cause: String) throws(GD2Error) {
        guard condition else { throw GD2Error(.invalid, "\(refusal): \(cause)") }
    }
}

extension BackupTarget {
    /// Whether the target is limited to nodes that are not among `peers`.
    func hasNoNode(among peers: Set<PeerID>) -> Bool {
        !nodes.isEmpty && peers.isDisjoint(with: nodes)
    }

    /// Drops removed nodes, unless none would be left, which would allow every node.
    func limited(to peers: Set<PeerID>) -> BackupTarget {
        var target = self
        if !hasNoNode(among: peers) { target.nodes.removeAll { !peers.contains($0) } }
        return target
    }

    var moveCommand: String { "glustercli backup target set \(name) --nodes NODE" }

    func info(_ core: any VolumeCore) -> BackupTargetInfo {
        BackupTargetInfo(name: name, url: url, nodes: nodes.map(core.peerName))
    }
}

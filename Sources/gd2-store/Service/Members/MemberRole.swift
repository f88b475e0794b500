import Certificates
import Crypto
import FoundationEssentials
import Glibc
import GlusterModel
import HostSystem
import Logging
import SwiftASN1
import Synchronization
import X509

/// Manages the role of this node's etcd: the member record, the role file derived from it, and the
/// restart when the role changes. Changes are applied one at a time.
actor MemberRole {
    private let configuration: StoreConfiguration
    private let certificates: EtcdCertificates
    private let own: ClusterCertificates
    private let identity: NodeIdentity
    private let log: Logger
    private let life: any EtcdControl
    /// The key and URL from ``prepare()``, kept until their certificate arrives.
    private var pending: (key: Certificate.PrivateKey, url: String)?
    private(set) var record: MemberRecord? {
        didSet { dialing.set(isOpen: record?.member != nil) }
    }
    nonisolated let dialing = DialGate()
    /// When etcd was last restarted to apply new arguments.
    private var restartedAt: ContinuousClock.Instant?
    /// Called before a running etcd is restarted to apply new arguments.
    private var beforeRestart: @Sendable () async -> Void = {}
    private var backAddress: @Sendable () -> String? = { nil }

    init(
        _ configuration: StoreConfiguration, _ identity: NodeIdentity,
        local certificates: EtcdCertificates, cluster own: ClusterCertificates,
        etcd: (any EtcdControl)? = nil, log: Logger
    ) throws {
        self.configuration = configuration
        self.identity = identity
        self.certificates = certificates
        self.own = own
        self.log = log
        life = etcd ?? EtcdLifecycle(stateDirectory: configuration.stateDirectory)
        record = try MemberRecord.load(configuration.stateDirectory, cluster: identity.cluster)
    }

    /// `address` returns this node's address in the server network.
    func setBackAddress(_ address: @escaping @Sendable () -> String?) { backAddress = address }

    func callBeforeRestart(_ body: @escaping @Sendable () async -> Void) { beforeRestart = body }

    /// Whether etcd is restarting to apply new arguments.
    var isStartingOver: Bool { restartedAt.map { .now - $0 < Limits.etcdStart } ?? false }

    private var roleFile: String {
        RoleFile.path(stateDirectory: configuration.stateDirectory)
    }

    /// Applies the role at startup: the first member if this node created the cluster, otherwise
    /// its last assignment.
    func begin() async throws {
        dialing.set(isOpen: record?.member != nil)
        if configuration.isExternal || identity.externalEtcd != nil {
            // Keep the local etcd's data until the external etcd is known to hold the cluster.
            if record?.member == nil || identity.externalEtcd != nil { try await becomeExternal() }
            return
        }
        if record == nil, !identity.hasJoined {
            let url = configuration.peerURL
            // If the store has held the cluster, the record was lost and this is not a first start.
            let isLost = identity.hasStore == true
            record = MemberRecord(
                cluster: identity.cluster, member: 0, peerURL: url,
                initialCluster: ["\(identity.peer)=\(url)"], joins: false, isAlone: true,
                dataDirectory: try (isLost ? onlyData() : nil) ?? "etcd",
                digest: RoleDigest.founder,
                clusterToken: identity.cluster.description, trust: try own.freezeMemberTrust())
            if isLost { record?.hasRun = true }
            // Data may exist from this point on, whatever the settings are at the next start.
            try record?.save(configuration.stateDirectory)
        }
        if record == nil, own.installation > 0 {
            // The previous machine's member, whose ID is unknown here, must be removed.
            record = MemberRecord(
                cluster: identity.cluster, member: nil, peerURL: "", initialCluster: [],
                joins: true, isAlone: false, dataDirectory: "", digest: "", clusterToken: "",
                discarded: UInt64.max)
        }
        if let repaired = record?.repaired(url: configuration.peerURL) {
            try repaired.save(configuration.stateDirectory)
            record = repaired
        }
        try await apply(endingRunning: identity.hasJoined)
    }

    /// Switches to an external etcd: stops the local etcd and moves its data aside.
    func becomeExternal() async throws {
        if record?.member != nil {
            record?.member = nil
            record?.digest = ""
            try record?.save(configuration.stateDirectory)
        }
        let place =
            configuration.isExternal
            ? "at \(configuration.etcdEndpoints.joined(separator: ", "))"
            : "(reached through other nodes)"
        try RoleFile(
            absence: "etcd does not run on this node because the cluster uses an external etcd "
                + "\(place)"
        )
        .save(to: roleFile)
        await life.end()
        try putAside(except: nil)
    }

    /// Creates a key for this member's peer certificate. Returns the public key and the member URL.
    func prepare() throws -> (publicKey: String, url: String) {
        let key = KeyPair.newKey()
        var url = configuration.peerURL(back: backAddress())
        if !configuration.hasNetwork, let record, record.member != nil { url = record.peerURL }
        pending = (key, url)
        return (try key.publicKey.serializeAsPEM().pemString, url)
    }

    func run(_ assignment: MemberAssignment) async throws {
        if assignment.member == record?.discarded { throw StoreServiceError.discarded }
        let isSame = record?.member == assignment.member || record?.member == 0
        // The assignment was made before another machine took over this peer ID.
        if assignment.isStarted, !isSame { throw StoreServiceError.otherData }
        guard let (key, url) = pending else {
            throw StoreServiceError.notPrepared
        }
        let pair = KeyPair(
            certificate: try Certificate(pemEncoded: assignment.certificate), key: key)
        guard pair.certificate.publicKey == key.publicKey else { throw CertificateError.otherKey }
        try take(assignment, isMember: isSame && record?.member != nil)
        try pair.save(own.directory, "peer")
        pending = nil
        var next =
            isSame && record != nil
            ? record
            : MemberRecord(
                cluster: identity.cluster, member: nil, peerURL: "", initialCluster: [],
                joins: true, isAlone: false,
                dataDirectory: "etcd-" + String(assignment.member, radix: 16),
                digest: "", clusterToken: "", trust: try own.freezeMemberTrust())
        next?.member = assignment.member
        next?.initialCluster = assignment.initialCluster
        next?.digest = assignment.digest
        next?.peerURL = url
        next?.isAlone = assignment.isAlone
        if !isSame { next?.clusterToken = assignment.clusterToken }
        record = next
        try next?.save(configuration.stateDirectory)
        try await apply(endingRunning: false)
        log.notice(
            "running as a store member",
            metadata: ["member": "\(String(assignment.member, radix: 16))"])
    }

    /// Installs the CAs from an assignment. An existing member keeps the CAs that it already
    /// trusts, and drops them only when the store says so.
    private func take(_ assignment: MemberAssignment, isMember: Bool) throws {
        for (name, bundle, key) in [
            ("node-ca", assignment.nodeAuthority.certificates, assignment.nodeAuthority.key),
            ("peer-ca", assignment.memberAuthority.certificate, assignment.memberAuthority.key),
        ] {
            let given = try CertificateBundle.parse(bundle)
            let kept = isMember || name == "node-ca" ? own.roots(name) : []
            let roots = kept + given.filter { !kept.contains($0) }
            if roots != own.roots(name) { _ = try own.trust(name, roots) }
            try TextFile.write(own.path(name + ".key"), key)
        }
        for (name, next) in [
            ("node-ca", assignment.nextNodeAuthority), ("peer-ca", assignment.nextMemberAuthority),
        ] { try own.keepNext(name, certificate: next.certificate, key: next.key) }
    }

    /// Restarts etcd unless it trusts exactly `trusted`. The CA files must already match `trusted`.
    func restart(trusting trusted: Set<String>) async throws {
        guard record?.member != nil else { return }
        guard own.fingerprints(own.roots("peer-ca")) == trusted else {
            throw StoreServiceError.otherTrust
        }
        record?.trust = try own.freezeMemberTrust()
        try record?.save(configuration.stateDirectory)
        log.notice("restarting etcd to update its trusted CAs")
        try await apply(endingRunning: false)
        if runningTrust != trusted { await startFromScratch() }
        if let file = record?.trust { try own.dropMemberTrust(except: file) }
    }

    /// The CAs that the running etcd trusts for other members' certificates. Empty if etcd is not
    /// running or the CAs are unknown.
    var runningTrust: Set<String> {
        guard let word = life.runningTrustFile,
            word.hasSuffix(".pem"), !word.hasSuffix("/peer-ca.pem")
        else { return [] }
        return own.fingerprints(CertificateBundle.read(word))
    }

    /// Stops this node's member and moves its data aside.
    func stop() async throws {
        guard record?.member != nil else { return }
        record?.member = nil
        record?.digest = ""
        try record?.save(configuration.stateDirectory)
        try await apply(endingRunning: true)
        log.notice("no longer a store member")
    }

    /// Discards this node's etcd data because it is outdated or lost. Forgotten votes would
    /// break Raft's guarantees. The leader removes the member and adds a new one.
    func discard() async throws {
        guard let member = record?.member, member != 0 else { return }
        record?.discarded = member
        try await stop()
    }

    /// Writes the role file from the record. If etcd's arguments changed, stops etcd so that its
    /// unit restarts it.
    private func apply(endingRunning: Bool) async throws {
        guard let record, record.member != nil else {
            unlink(roleFile)
            if endingRunning { await life.end() }
            try putAside(except: nil)
            return
        }
        let running = life.runningRole
        let old = readRole() ?? running
        let new = role(of: record)
        try new.save(to: roleFile)
        // etcd checks these flags only when it has no data yet (etcdserver/config.go,
        // VerifyBootstrap and VerifyJoinExisting). After that it reads member URLs from the store.
        let matters = { (file: RoleFile?) in
            file?.arguments.filter { !$0.hasPrefix("--initial-") }
        }
        let trustsAnother =
            running?.clientAuthority.map { $0 != new.clientAuthority } ?? false
        if trustsAnother { log.notice("restarting etcd to trust gd2-store's new CA") }
        if old != nil, matters(old) != matters(new) || trustsAnother {
            await beforeRestart()
            await startFromScratch()
        }
        try putAside(except: record.dataDirectory)
    }

    private func role(of record: MemberRecord) -> RoleFile {
        RoleFile(
            binary: configuration.etcdBinary, arguments: arguments(record),
            hasRun: record.hasRun == true, clientAuthority: certificates.authority)
    }

    /// Returns nil if the role file is missing or corrupt. It is then rebuilt from the record.
    private func readRole() -> RoleFile? {
        do { return try RoleFile.load(from: roleFile) } catch {
            log.warning(
                "rewriting unreadable role file",
                metadata: ["file": "\(roleFile)", "error": "\(error)"])
            return nil
        }
    }

    /// Rewrites the role file if it is corrupt.
    func repairRoleFile() throws {
        guard let record, record.member != nil, EtcdRunner.isDamaged(roleFile) else { return }
        try role(of: record).save(to: roleFile)
        log.warning("rewriting unreadable role file", metadata: ["file": "\(roleFile)"])
    }

    // MARK: Member data

    /// Name of the directory that contains etcd data, or nil unless there is exactly one.
    private func onlyData() throws -> String? {
        let directory = configuration.stateDirectory
        let names = try DurableFile.names(in: directory)
        let data = try names.filter { $0 == "etcd" || $0.hasPrefix("etcd-") }
            .filter { try EtcdData.hasLog(directory + "/" + $0) }
        return data.count == 1 ? data[0] : nil
    }

    /// The reason etcd cannot start if the member has run and its data is missing, otherwise nil.
    var dataLoss: String? {
        guard let record, record.member != nil, !life.runs else { return nil }
        return role(of: record).loss
    }

    /// Identifies the last start of a member that has run before. Nil on a nearly full disk, where
    /// a new member would fail too.
    var lastStart: Int? {
        var disk = statvfs()
        guard record?.member != nil, record?.hasRun == true,
            statvfs(configuration.stateDirectory, &disk) == 0,
            UInt64(disk.f_bavail) * UInt64(disk.f_frsize) >= Limits.newMemberBytes
        else { return nil }
        return EtcdRunner.lastStart(stateDirectory: configuration.stateDirectory)
    }

    /// Records that etcd has run as `member`. From now on it is not started without its data.
    func noteRun(of member: UInt64) throws {
        guard var next = record, let own = next.member, own == member || own == 0,
            next.hasRun != true,
            EtcdData.isThere(configuration.stateDirectory + "/" + next.dataDirectory)
        else { return }
        next.hasRun = true
        try next.save(configuration.stateDirectory)
        record = next
        try role(of: next).save(to: roleFile)
    }

    /// Stops etcd so that its unit restarts it.
    private func startFromScratch() async {
        restartedAt = .now
        await life.end()
    }

    private func arguments(_ record: MemberRecord) -> [String] {
        EtcdArguments(
            name: identity.peer.description, clusterToken: record.clusterToken,
            dataDirectory: configuration.stateDirectory + "/" + record.dataDirectory,
            clientAddress: configuration.etcdClient.description,
            peerListenAddress: configuration.etcdPeer.description, peerURL: record.peerURL,
            initialCluster: record.initialCluster, joins: record.joins,
            isAlone: record.isAlone,
            quotaBytes: configuration.etcdQuotaBytes, certificates: certificates,
            peerCertificates: own.directory, peerTrust: record.trust ?? "peer-ca.pem"
        ).arguments
    }

    private func isDirectory(_ path: String) -> Bool {
        let attributes = try? FileManager.default.attributesOfItem(atPath: path)
        return attributes?[.type] as? FileAttributeType == .typeDirectory
    }

    /// Moves the data of former members aside. Only the most recent data directory is kept.
    private func putAside(except current: String?) throws {
        let directory = configuration.stateDirectory
        let names = try DurableFile.names(in: directory)
        for name in names where name == "etcd" || name.hasPrefix("etcd-") {
            // Leave regular files with a matching name alone.
            guard name != current, isDirectory(directory + "/" + name) else { continue }
            let aside = directory + "/aside"
            try? FileManager.default.removeItem(atPath: aside)
            try FileManager.default.moveItem(atPath: directory + "/" + name, toPath: aside)
            log.notice("moved old store data aside", metadata: ["directory": "\(aside)"])
        }
    }
}

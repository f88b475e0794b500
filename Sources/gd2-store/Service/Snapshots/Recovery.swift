import FoundationEssentials
import GD2Error
import Glibc
import GlusterModel
import HelperProgram
import Logging
import StoreAPI
import StoreMirror

/// Makes this node the only voter, using its own database or a snapshot. It always restores into a
/// new data directory under a new epoch. The old data is kept in `aside`.
struct Recovery: Sendable {
    let node: NodeParts
    var quorum: Quorum
    let directory: SnapshotDirectory
    let etcd: any EtcdControl
    let adoption: ClusterAdoption
    /// Whether the store is reachable through any node.
    let storeAnswers: @Sendable () -> Bool

    private var state: String { node.configuration.stateDirectory }

    func recover(snapshot: String?, isDryRun: Bool) async throws -> (Epoch, String) {
        try node.refuseExternal("recover or restore the store")
        var chosen: (path: String, what: String)?
        var identity = node.state.identity
        if let snapshot {
            let (file, saved) = try await read(snapshot)
            guard saved.cluster == identity.cluster else {
                return try await adopt(saved, from: file, isDryRun: isDryRun)
            }
            if isRestoring(file) {
                let advice = ClusterAdoption.advice(returning: "NODE", through: "this node")
                let text = "the snapshot is already restored; for each node that is still down, "
                return (identity.epoch, text + advice)
            }
            try check(saved, in: file)
            chosen = (file.path, "snapshot \(file.name)")
            identity.epoch = max(identity.epoch, saved.epoch)
        }
        let isAlone = node.peers.peers.count <= 1
        if storeAnswers(), !isAlone {
            throw GD2Error(.conflict, Self.refusal(isSnapshot: snapshot != nil))
        }
        // Recovering now would leave two independent stores once the voters elect a leader.
        guard !quorum.isElecting else {
            throw GD2Error(
                .conflict,
                "cannot recover the store now, because \(quorum.text). "
                    + "Wait for the election to finish. If no leader is elected, "
                    + "run systemctl stop gd2-etcd on the other etcd voters "
                    + "(see glustercli cluster members) and try again"
            )
        }
        let source = if let chosen { chosen } else { try await ownDatabase() }
        let epoch = Epoch(identity.epoch.number + 1)
        (identity.epoch, identity.adoptedSnapshot) = (epoch, nil)
        let others = node.peers.peers.values.filter { $0.id != node.own }.map(\.name).sorted()
        let loss =
            snapshot == nil
            ? "changes that had not yet been replicated to this node"
            : "changes made since the snapshot was taken"
        let newer =
            snapshot == nil
            ? ""
            : " Nodes that joined after the snapshot must be reset and join again "
                + "(see docs/operators/recovery.md)."
        let rest =
            others.isEmpty
            ? ""
            : " Other nodes (\(others.joined(separator: ", "))) switch to the recovered store "
                + "when they reconnect.\(newer)"
        let what =
            "the store from \(source.what), discarding any \(loss). This node becomes the "
            + "only etcd voter, and the epoch (recovery counter) becomes \(epoch).\(rest)"
        guard !isDryRun else { return (epoch, "would recover " + what) }
        try await make(
            source.path, isCopy: snapshot == nil, as: identity, isAlone: node.peers.peers.count == 1
        )
        return (epoch, "recovered " + what)
    }

    func volumes(in snapshot: String) async throws -> [SnapshotVolume] {
        try await read(snapshot).contents.state.volumes.values.map { SnapshotVolume($0) }
    }

    /// Checks a snapshot of this node's cluster.
    private func check(_ saved: SnapshotContents, in file: StoreSnapshot) throws {
        guard saved.state.peers[node.own] != nil else {
            throw GD2Error(
                .conflict,
                "cannot restore snapshot \(file.name) on this node: the node joined after the "
                    + "snapshot was taken; restore it on an older node")
        }
    }

    /// Whether this node has adopted the snapshot, and some nodes have yet to return.
    private func isRestoring(_ file: StoreSnapshot) -> Bool {
        file.digest == node.state.identity.adoptedSnapshot && storeAnswers()
            && node.peers.peers.values.contains { $0.restoration != nil }
    }

    /// Restores a cluster that has lost the state of all its nodes.
    private func adopt(
        _ saved: SnapshotContents, from file: StoreSnapshot, isDryRun: Bool
    ) async throws -> (Epoch, String) {
        let old = node.state.identity
        let former = try await adoption.formerSelf(in: saved, own: old)
        var identity = NodeIdentity(
            cluster: saved.cluster, peer: former.id,
            epoch: Epoch(max(saved.epoch, old.epoch).number + 1))
        (identity.hasStore, identity.left) = (true, old.cluster)
        identity.adoptedSnapshot = file.digest
        let what = ClusterAdoption.summary(of: saved, as: former)
        guard !isDryRun else { return (identity.epoch, "would restore " + what) }
        try await node.joinLock.joining {
            try await adoption.checkEmpty()
            try adoption.createCertificates(for: former, in: saved.cluster)
            try await make(
                file.path, isCopy: false, as: identity, isAlone: saved.state.peers.count == 1)
        }
        return (identity.epoch, "restored " + what)
    }

    private static func refusal(isSnapshot: Bool) -> String {
        guard isSnapshot else {
            return
                "recovery is not needed: the store has quorum; to remove a node that is "
                + "permanently lost, use glustercli peer remove --force"
        }
        return
            "cannot restore a store snapshot while the store has quorum: all nodes would lose the "
            + "changes made since the snapshot. To restore anyway: (1) run systemctl stop gd2-etcd "
            + "on each etcd voter listed by glustercli cluster members; (2) repeat this command; "
            + "(3) wait until the epoch (recovery counter) in glustercli cluster status increases; "
            + "(4) run systemctl start gd2-etcd on each voter"
    }

    private func read(
        _ snapshot: String
    ) async throws -> (file: StoreSnapshot, contents: SnapshotContents) {
        guard let file = try await directory.find(snapshot) else {
            throw GD2Error(
                .notFound,
                "store snapshot \(snapshot) does not exist in \(directory.path); "
                    + "see glustercli cluster snapshot list",
                fields: ["import-directory": state])
        }
        guard !file.isDamaged else {
            throw GD2Error(.invalid, "snapshot \(file.name) is damaged: \(file.message)")
        }
        let saved = try await SnapshotContents.read(file.path, own: node.state.identity.store)
        guard saved.schema <= node.schema.newest else {
            throw GD2Error(
                .conflict,
                "cannot restore snapshot \(file.name): gd2 \(node.schema.version) cannot read its "
                    + "schema version (\(saved.schema)); upgrade gd2 on this node")
        }
        return (file, saved)
    }

    private func ownDatabase() async throws -> (path: String, what: String) {
        guard let record = await node.role.record, record.member != nil else {
            throw GD2Error(
                .notFound,
                "cannot recover the store: "
                    + "this node does not run etcd, so it has no copy of the data; "
                    + "run the command on an etcd voter (see glustercli cluster members), "
                    + "or restore a store snapshot (see glustercli cluster snapshot list)"
            )
        }
        let database = "\(state)/\(record.dataDirectory)/member/snap/db"
        guard FileManager.default.fileExists(atPath: database) else {
            throw GD2Error(
                .notFound,
                "cannot recover the store: the etcd database \(database) does not exist; "
                    + "restore a store snapshot instead (see glustercli cluster snapshot list)")
        }
        return (database, "this node's database")
    }

    /// Stops etcd before copying the database, so that the copy is consistent.
    /// Without `isAlone`, a single node would restart etcd again to shorten its election timeout.
    private func make(
        _ source: String, isCopy: Bool, as identity: NodeIdentity, isAlone: Bool
    ) async throws {
        let epoch = identity.epoch
        let (files, record) = (FileManager.default, await node.role.record)
        unlink(RoleFile.path(stateDirectory: state))
        await etcd.end()
        let name = "etcd-epoch-\(epoch)"
        let target = "\(state)/\(name)"
        try? files.removeItem(atPath: target)
        do {
            try await restore(source, isCopy: isCopy, to: target, as: identity)
        } catch {
            try? files.removeItem(atPath: target)
            // Roll back to the previous role.
            try await node.role.begin()
            throw error
        }
        let url = node.configuration.peerURL
        var next = MemberRecord(
            cluster: identity.cluster, member: 0, peerURL: url,
            initialCluster: ["\(identity.peer)=\(url)"], joins: false, isAlone: isAlone,
            dataDirectory: name,
            digest: "",
            clusterToken: "\(identity.cluster)-\(epoch)")
        next.schema = record?.schema ?? 1
        next.hasRun = true
        var recovered = identity
        recovered.recovering = epoch
        try next.save(state)
        try recovered.save(directory: state)
        node.log.notice("store recovered", metadata: ["epoch": "\(epoch)"])
        node.restart.soon()
    }

    /// `etcdctl` cannot restore snapshots from 3.6 on (its ctlv3/command/snapshot_command.go).
    /// `etcdutl`, available since 3.5, takes the same flags.
    static func restorer(besides etcdctl: String) -> String {
        let directory = etcdctl.split(separator: "/", omittingEmptySubsequences: false).dropLast()
        let etcdutl = (directory + ["etcdutl"]).joined(separator: "/")
        return access(etcdutl, X_OK) == 0 ? etcdutl : etcdctl
    }

    private func restore(
        _ source: String, isCopy: Bool, to target: String, as identity: NodeIdentity
    ) async throws {
        let url = node.configuration.peerURL
        let arguments =
            ["snapshot", "restore", source, "--data-dir=\(target)", "--name=\(identity.peer)"] + [
                "--initial-cluster=\(identity.peer)=\(url)", "--initial-advertise-peer-urls=\(url)",
                "--initial-cluster-token=\(identity.cluster)-\(identity.epoch)",
                // A raw database has no trailing checksum, unlike a snapshot.
                "--skip-hash-check=\(isCopy)",
            ]
        let tool = HelperProgram(
            path: Self.restorer(besides: node.configuration.etcdctlBinary),
            environment: ["ETCDCTL_API": "3"],
            time: Limits.restore, outputBytes: Limits.restoreOutputBytes)
        let outcome: HelperProgram.Outcome
        do { outcome = try await tool.run(arguments, errors: .combined) } catch {
            throw GD2Error(
                .internal,
                "cannot restore the store from \(source): \(error); check that the Debian package "
                    + "etcd-client is installed"
            )
        }
        guard outcome.end == .status(0) else {
            throw GD2Error(
                .internal,
                "\(tool.path) failed to restore the store from \(source): "
                    + String(decoding: outcome.output, as: UTF8.self)
                    + "\nif you use etcd 3.6 or later, check that etcdutl is in the same "
                    + "directory as etcdctl")
        }
    }
}

import Feature
import FoundationEssentials
import GD2Error
import GlusterModel
import RESTAPI
import StoreAPI
import StoreMirror
import StoreSchema

/// The routes for the cluster, the store's members and store snapshots. They call gd2-store
/// directly, so they work even when the store has no quorum.
struct ClusterRoutes: Sendable {
    var local: LocalStore
    let cluster: ClusterReader
    let build: SuiteBuild
    let features: FeatureFindings

    var listed: [RouteHandler] {
        reads + snapshots + [join, renumber, recover]
            + AuthorityRoutes(local: local, cluster: cluster).listed
    }

    private var reads: [RouteHandler] {
        [
            .read(API.getCluster) { _ in
                // Calls to many nodes would delay the store's status until it timed out.
                let early = local.mirror.view.isWideCluster ? try await summary() : nil
                // With many volumes this can exceed the read timeout. Only doctor waits for it.
                async let found = local.answer(within: local.waits.read) { await features.all() }
                var info = if let early { early.info } else { try await summary().info }
                if let checked = await found {
                    info.warnings += checked.findings.map { "volume \($0.volume): \($0.why)" }
                    info.warnings += checked.gaps.warnings
                }
                info.isDegraded = !info.warnings.isEmpty
                return info
            },
            .read(API.getMembers) { _ in
                let members = try await local.read("the members") {
                    try await local.calls.members()
                }
                return MembersInfo(members, cluster.current)
            },
        ]
    }

    /// Collects what is available within the read timeout. Throws only if nothing is.
    func summary() async throws -> ClusterSummary {
        let view = local.mirror.view
        async let peers = local.peers()
        async let members = local.answer { try await local.calls.members() }
        async let status = local.answer { try await local.status() }
        async let snapshots = local.answer { try await local.calls.snapshots() }
        async let authorities = local.answer { try await local.calls.authorities() }
        var identity = view.identity
        if identity == nil { identity = try await local.require() }
        guard let identity else {
            throw GD2Error(
                .unavailable, "gd2-store is not responding; see systemctl status gd2-store")
        }
        let found = await (peers, members, status, snapshots, authorities)
        return ClusterSummary(
            identity: identity, view: view, state: cluster.current, probed: found.0,
            members: found.1, store: found.2, snapshots: found.3, authorities: found.4,
            build: build,
            now: Int64(Date().timeIntervalSince1970))
    }

    private var snapshots: [RouteHandler] {
        [
            // Verification reads each file in full, so this may take longer than other reads.
            .read(API.snapshotsOfStore) { _ in
                _ = try await local.require()
                return try await local.calls.snapshots().map(SnapshotInfo.init)
            },
            .change(API.snapshotOfStoreSave, .around) { _, _ in
                try await local.plan(.saveSnapshot, .create, "snapshot")
            } answer: { _, _ in
                _ = try await local.require()
                return SnapshotInfo(try await local.calls.saveSnapshot())
            },
        ]
    }

    private var join: RouteHandler {
        .change(API.join) { body, _ in
            try await local.plan(.join(token: Self.token(body)), .add, "cluster")
        } answer: { body, _ in
            let token = try Self.token(body)
            _ = try await local.require()
            let (id, peer) = try await local.calls.join(token: token)
            // The join has succeeded even if this node's mirror is slow to catch up.
            _ = try? await local.mirror.first(timeout: Limits.mirrorWait) {
                $0.identity?.cluster == id && $0.freshness == .current
            }
            return JoinInfo(clusterID: "\(id)", peerID: "\(peer)")
        }
    }

    private static func token(_ body: JoinReq) throws -> String {
        guard !body.token.isEmpty else {
            throw GD2Error(
                .invalid,
                "the join token is empty; run glustercli peer token create on a node in the "
                    + "cluster to get one"
            )
        }
        return body.token
    }

    private var renumber: RouteHandler {
        .change(API.renumber) { body, _ in
            _ = try await local.require()
            let plan = try await local.calls.renumber(body.addresses ?? [:], isDryRun: true)
            return DryRunInfo(changes: [PendingChange(.set, "cluster", plan)])
        } answer: { body, _ in
            _ = try await local.require()
            let text = try await local.calls.renumber(body.addresses ?? [:], isDryRun: false)
            return OutcomeInfo(message: text)
        }
    }

    private var recover: RouteHandler {
        .change(API.recover) { body, _ in
            let plan = try await recover(body, isDryRun: true)
            var notes = RestorePreview.workNotes
            if let snapshot = body.snapshot {
                let saved = try? await local.calls.volumes(inSnapshot: snapshot)
                notes = RestorePreview.notes(restoring: saved, over: cluster.current) + notes
            }
            return DryRunInfo(changes: [PendingChange(.recover, "cluster", plan)], notes: notes)
        } answer: { body, _ in
            OutcomeInfo(message: try await recover(body, isDryRun: false))
        }
    }

    private func recover(_ body: RecoverReq, isDryRun: Bool) async throws -> String {
        _ = try await local.require()
        return try await local.calls.recover(snapshot: body.snapshot, isDryRun: isDryRun)
    }
}

extension MembersInfo {
    init(_ found: StoreMembers, _ state: ClusterState) {
        let members = found.members.map { member in
            MemberInfo(
                id: member.id, peerID: member.peer?.description,
                name: member.peer.flatMap { state.peers[$0]?.name },
                role: member.isLeader ? "leader" : member.isLearner ? "learner" : "voter",
                healthy: member.isHealthy, version: member.version,
                databaseBytes: member.databaseBytes, raftIndex: member.raftIndex,
                message: member.message.isEmpty ? nil : member.message)
        }
        self.init(
            members: members.sorted { ($0.name ?? "", $0.id) < ($1.name ?? "", $1.id) },
            plan: found.plan, votersWanted: found.votersWanted,
            external: found.external.map(ExternalStoreInfo.init))
        if !found.missing.isEmpty { missing = found.missing }
    }
}

extension ExternalStoreInfo {
    init(_ store: ExternalStore) {
        self.init(
            etcdCluster: store.etcdCluster.isEmpty ? nil : store.etcdCluster,
            endpoints: store.endpoints.map { endpoint in
                EndpointInfo(
                    url: endpoint.url, healthy: endpoint.isHealthy, leader: endpoint.isLeader,
                    version: endpoint.version, databaseBytes: endpoint.databaseBytes,
                    message: endpoint.message.isEmpty ? nil : endpoint.message)
            })
    }
}

extension SnapshotInfo {
    init(_ snapshot: StoreSnapshot) {
        self.init(
            name: snapshot.name, path: snapshot.path, created: snapshot.created,
            bytes: snapshot.bytes, revision: snapshot.revision, digest: snapshot.digest,
            damaged: snapshot.isDamaged,
            message: snapshot.message.isEmpty ? nil : snapshot.message)
    }
}

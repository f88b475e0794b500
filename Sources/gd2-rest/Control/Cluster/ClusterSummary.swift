import Formats
import GlusterModel
import RESTAPI
import StoreAPI
import StoreMirror
import StoreSchema

/// The cluster's status, collected within the read timeout. A nil field was not available in time.
struct ClusterSummary {
    var identity: StoreIdentity
    var view: MirrorView
    var state: ClusterState
    var probed: [PeerID: PeerState]?
    var members: StoreMembers?
    var store: StoreStatus?
    var snapshots: [StoreSnapshot]?
    var authorities: StoreAuthorities?
    var build: SuiteBuild
    /// Seconds since 1970.
    var now: Int64

    var info: ClusterInfo {
        let own = state.peers[identity.peer]
        var info = ClusterInfo(
            id: identity.cluster.description, epoch: identity.epoch.number,
            node: .init(id: identity.peer.description, name: own?.name ?? ""))
        let presenter = PeerPresenter(state: state, view: view, probed: probed)
        info.peersTotal = max(state.peers.count, 1)
        info.peersUp = max(state.peers.values.count(where: presenter.isUp), 1)
        info.external = members?.external.map(ExternalStoreInfo.init)
        info.quorum = info.external == nil ? quorum : nil
        let isShort = info.quorum.map { $0.votersUp < $0.votersNeeded } ?? false
        // If the mirror is current, the store has quorum.
        info.isWritable =
            store?.available == true && (!isShort || view.freshness == .current)
        info.store = store.map(\.message) ?? "gd2-store is not responding"
        // With a single voter, gd2-store's own message is more specific.
        let isAlone = store?.available == false && info.quorum?.voters.count == 1
        if isShort, !info.isWritable, !isAlone { info.store = "too few etcd voters are reachable" }
        info.plan = members.flatMap { $0.plan.isEmpty ? nil : $0.plan }
        info.exchange = authorities?.exchange.map(CARotationInfo.init).flatMap { exchange in
            exchange.isRunning ? exchange : nil
        }
        info.removedHolders = authorities.flatMap(RemovedHolderInfo.all)
        info.snapshot = newest.map(SnapshotInfo.init)
        info.schema = SchemaSummary(view: view, state: state, build: build).info
        info.warnings = warnings(info)
        info.isDegraded = !info.warnings.isEmpty
        return info
    }

    private func name(_ peer: PeerID) -> String { state.peers[peer]?.name ?? "\(peer)" }

    private var quorum: ClusterInfo.Quorum? {
        let voters: [(name: String, isUp: Bool)]
        if let members, !members.members.isEmpty {
            voters = members.members.filter { !$0.isLearner }.map { member in
                (member.peer.map(name) ?? "member \(member.id)", member.isHealthy)
            }
        } else if let probed {
            voters = probed.values.filter { $0.role == .voter }.map { peer in
                (name(peer.peer), peer.isReachable || peer.peer == identity.peer)
            }
        } else {
            return nil
        }
        guard !voters.isEmpty else { return nil }
        var quorum = ClusterInfo.Quorum(
            voters: voters.map(\.name).sorted(), votersUp: voters.count(where: \.isUp),
            votersNeeded: voters.count / 2 + 1, votersWanted: members?.votersWanted)
        quorum.votersSilent = voters.filter { !$0.isUp }.map(\.name).sorted()
        return quorum
    }

    private var newest: StoreSnapshot? {
        snapshots?.filter { !$0.isDamaged }.max { $0.created < $1.created }
    }

    // MARK: Warnings

    private func warnings(_ info: ClusterInfo) -> [String] {
        // gd2 does not take snapshots of an external etcd.
        storeWarnings(info) + endpointWarnings(info) + SchemaSummary.warnings(info.schema)
            + peerWarnings + (info.external == nil ? snapshotWarnings : []) + authorityWarnings
    }

    private func storeWarnings(_ info: ClusterInfo) -> [String] {
        var warnings: [String] = []
        let isShort = info.quorum.map { $0.votersUp < $0.votersNeeded } ?? false
        if !info.isWritable, !isShort {
            warnings.append("the store is read-only: \(info.store)")
        }
        // The voters' status may be stale. A writable store always has quorum.
        if let quorum = info.quorum, quorum.votersUp < quorum.voters.count,
            !isShort || !info.isWritable
        {
            let spare = quorum.votersUp - quorum.votersNeeded
            let meaning =
                spare < 0
                ? "the configuration cannot be changed"
                : spare == 0
                    ? "one more failure will block configuration changes"
                    : "the store (etcd) can tolerate \(spare.counted("more failure"))"
            let names = (quorum.votersSilent ?? []).joined(separator: ", ")
            let unreachable = names.isEmpty ? "" : "; unreachable: \(names)"
            warnings.append(
                quorum.voters.count == 1
                    ? "the only etcd voter, \(quorum.voters[0]), is unreachable; \(meaning)"
                    : "\(quorum.votersUp) of \(quorum.voters.count) etcd voters "
                        + (quorum.votersUp == 1 ? "is" : "are")
                        + " reachable (quorum is \(quorum.votersNeeded)\(unreachable)); \(meaning)")
        }
        if store?.spaceAlarm == true {
            warnings.append("the store (etcd) is full; see docs/operators/gd2-store.md")
        }
        return warnings
    }

    private func endpointWarnings(_ info: ClusterInfo) -> [String] {
        // If the store is read-only, that warning already names the endpoints.
        guard let external = info.external, info.isWritable else { return [] }
        return external.endpoints.filter { $0.healthy == false }.map { endpoint in
            "endpoint \(endpoint.url) of the external etcd is unhealthy"
                + (endpoint.message.map { ": \($0)" } ?? "")
        }
    }

    private var peerWarnings: [String] {
        let presenter = PeerPresenter(state: state, view: view, probed: probed)
        let peers = state.peers.values.sorted { ($0.name, $0.id) < ($1.name, $1.id) }
        return peers.flatMap { peer -> [String] in
            let probe = probed?[peer.id]
            guard presenter.isUp(peer) else {
                let state =
                    probe?.seenAgo.map { "has been unreachable for \($0.components.seconds) s" }
                    ?? "is unreachable"
                let why = probe.map(\.message).flatMap { $0.isEmpty ? nil : " (\($0))" } ?? ""
                return ["node \(peer.name) \(state)\(why)"]
            }
            guard let skew = probe?.clockSkew else { return [] }
            let size = skew < .zero ? .zero - skew : skew
            guard size > Limits.skewWarning else { return [] }
            let tenths = Int(size / .milliseconds(100))
            return [
                "the clock on \(peer.name) is \(tenths / 10).\(tenths % 10) s "
                    + "\(skew < .zero ? "behind" : "ahead of") \(name(identity.peer)); "
                    + "synchronize both clocks with chrony or systemd-timesyncd"
            ]
        }
    }

    /// Certificates stop being valid when their CA expires.
    private var authorityWarnings: [String] {
        (authorities?.authorities ?? []).filter(\.signs).compactMap { authority in
            let days = (authority.expires - now) / 86_400
            guard days < Limits.authorityEndDays else { return nil }
            let expiry = Diagnosis.expiry(inSeconds: authority.expires - now)
            return "the cluster's \"\(authority.use.rawValue)\" CA \(expiry); rotate it with "
                + "glustercli cluster ca rotate"
        }
    }

    private var snapshotWarnings: [String] {
        guard let snapshots else { return [] }
        let damaged = snapshots.filter(\.isDamaged).map {
            "store snapshot \($0.name) is damaged: \($0.message)"
        }
        guard let newest else { return damaged }
        let hours = (now - newest.created) / 3_600
        guard hours >= Limits.snapshotOldHours else { return damaged }
        return damaged + [
            "the newest store (etcd) snapshot on this node is \(hours) h old; "
                + "take a new one with glustercli cluster snapshot create"
        ]
    }
}

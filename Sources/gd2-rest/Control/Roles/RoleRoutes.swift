import GlusterModel
import Placement
import RESTAPI
import StoreMirror

/// Routes that list node roles and exclude nodes from them.
struct RoleRoutes: Sendable {
    let core: FeatureCore

    var listed: [RouteHandler] {
        [
            .read(API.clusterRoles) { _ in
                let state = try core.cluster.current()
                return RolesInfo(core.planner.plan(state, core.cluster.mirror.view), state)
            },
            .change(API.clusterRolesExclude, .around) { spec, _ in
                let peer = try await core.peer(spec.peer)
                guard peer.avoidsRoles != spec.excluded else { return DryRunInfo(changes: []) }
                let text =
                    "\(peer.name) would be \(spec.excluded ? "excluded from" : "eligible for") "
                    + "node roles (background work such as geo-replication and scheduled snapshots)"
                return DryRunInfo(changes: [PendingChange(.set, "peer/\(peer.name)", text)])
            } answer: { spec, _ in
                try await core.mark(core.peer(spec.peer)) { $0.avoidsRoles = spec.excluded }
            },
        ]
    }
}

extension RolesInfo {
    fileprivate init(_ plan: [RoleChoice], _ state: ClusterState) {
        let name = { (brick: Brick) in state.peers[brick.peer]?.name ?? "\(brick.peer)" }
        let loads = Dictionary(grouping: plan, by: \.owner?.peer).mapValues(\.count)
        self.init(
            roles: plan.map { choice in
                RoleInfo(
                    role: choice.demand.kind,
                    volume: state.volumes[choice.demand.volume].map { "\($0.name)" } ?? "",
                    subject: choice.demand.subject, node: choice.owner.map(name),
                    deputies: choice.order.dropFirst().map(name), reason: choice.reason.text)
            },
            nodes: state.peers.values.filter { !$0.isWitness }.sorted { $0.name < $1.name }.map {
                RoleNodeInfo(
                    name: $0.name, zone: $0.metadata[zoneMetadataKey], roles: loads[$0.id] ?? 0,
                    excluded: $0.avoidsRoles)
            })
    }
}

extension RoleChoice.Reason {
    fileprivate var text: String {
        switch self {
        case .kept: "already holds the role"
        case .spread: "chosen to balance the load"
        case .onlyChoice: "the only eligible node that has a suitable brick online"
        case .onlyExcluded:
            "chosen even though you excluded it, because no other node is "
                + "eligible"
        case .noCandidate: "no brick is online"
        }
    }
}

import Feature
import GlusterModel
import RESTAPI
import Roles
import StoreAPI
import StoreMirror

/// Gives the planner the roles of all features, and the health of the nodes.
struct ClusterRoles: Sendable {
    private let demands: [@Sendable (Volume) -> [RoleDemand]]

    init(_ features: [Feature]) { demands = features.compactMap(\.roles) }

    /// By the names of the volumes. `next` stands for the stored volume with its id.
    func plan(_ state: ClusterState, _ view: MirrorView, with next: Volume? = nil) -> [RoleChoice] {
        guard let keys = state.identity?.keys else { return [] }
        var all = state.volumes
        if let next { all[next.id] = next }
        let started = all.values.filter { $0.head.state == .started && $0.head.snapshot == nil }
        let volumes = started.sorted { $0.name < $1.name }
        let peers = state.peers.values
        let alive = Set(
            peers.filter { !$0.isInMaintenance && view.values[keys.alive($0.id)] != nil }.map(\.id))
        let planner = RolePlanner(
            excluded: Set(peers.filter(\.avoidsRoles).map(\.id)),
            zones: peers.reduce(into: [:]) { $0[$1.id] = $1.metadata[zoneMetadataKey] })
        return planner.plan(volumes.flatMap { volume in demands.flatMap { $0(volume) } }) {
            volume, brick in
            alive.contains(brick.peer)
                && state.reports[volume]?[brick.peer]?.bricks.contains {
                    $0.index == brick.index && $0.phase == .online
                } == true
        }
    }
}

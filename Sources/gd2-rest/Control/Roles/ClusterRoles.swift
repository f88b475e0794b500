import Feature
import GlusterModel
import Placement
import RESTAPI
import StoreAPI
import StoreMirror
import Transaction

/// Passes the roles of all features and the health of the nodes to the planner.
struct ClusterRoles: Sendable {
    private let demands: [@Sendable (Volume) -> [RoleDemand]]
    private let overload: StoreOverload?
    private let jobs: @Sendable (MirrorView) -> [JobRecord]

    init(
        _ features: [ControlPart], overload: StoreOverload? = nil,
        jobs: @escaping @Sendable (MirrorView) -> [JobRecord] = { _ in [] }
    ) {
        demands = features.compactMap(\.roles)
        self.overload = overload
        self.jobs = jobs
    }

    /// Returns the assignments, sorted by volume name. `next` replaces the stored volume with its
    /// ID.
    func plan(_ state: ClusterState, _ view: MirrorView, with next: Volume? = nil) -> [RoleChoice] {
        var all = state.volumes
        if let next { all[next.id] = next }
        let started = all.values.filter { $0.head.state == .started && $0.head.snapshot == nil }
        let tasks = Dictionary(grouping: jobs(view).filter { !$0.state.hasEnded }) {
            $0.task?.volume
        }
        let wanted = started.sorted { $0.name < $1.name }.flatMap { volume in
            demands.flatMap { $0(volume) } + tasks[volume.id, default: []].map { lead($0, volume) }
        }
        let alive = alive(state, view)
        return planner(state).plan(wanted) { volume, brick in
            alive.contains(brick.peer)
                && state.reports[volume]?[brick.peer]?.bricks.contains {
                    $0.index == brick.index && $0.phase == .online
                } == true
        }
    }

    func workers(
        _ count: Int, among peers: Set<PeerID>, _ state: ClusterState, _ view: MirrorView
    ) -> [PeerID] {
        planner(state).workers(count, among: alive(state, view).intersection(peers))
    }

    /// Identifies the role that coordinates the job's task among the roles of its volume.
    static func subject(of job: JobRecord) -> String { "job \(job.id)" }

    /// One node monitors the task on all nodes and finishes its job (``TaskJobs``).
    private func lead(_ job: JobRecord, _ volume: Volume) -> RoleDemand {
        let bricks = volume.topology.bricks
        return RoleDemand(
            job.operation, of: volume.id, subject: Self.subject(of: job), tenure: .standing,
            bricks: bricks, holder: bricks.first { $0.peer == job.peer }?.index)
    }

    private func alive(_ state: ClusterState, _ view: MirrorView) -> Set<PeerID> {
        guard let keys = state.identity?.keys else { return [] }
        let working = state.peers.values.filter { !$0.isInMaintenance }.map(\.id)
        let presumed: Set<PeerID> = overload?.refresh().presumedAlive ?? []
        return Set(working.filter { view.values[keys.alive($0)] != nil || presumed.contains($0) })
    }

    private func planner(_ state: ClusterState) -> RolePlanner {
        let peers = state.peers.values
        return RolePlanner(
            excluded: Set(peers.filter(\.avoidsRoles).map(\.id)),
            zones: peers.reduce(into: [:]) { $0[$1.id] = $1.metadata[zoneMetadataKey] })
    }
}

import Feature
import FeatureAPI
import FeatureModel
import FoundationEssentials
import GD2Error
import GlusterModel
import Placement
import Synchronization

/// Uses the role planner to choose the active worker of each set. By default GlusterFS uses the
/// first brick, so one node would replicate all sets.
final class ActiveWorkers: Sendable {
    var reconciler: ControlReconciler {
        .periodic(
            "geo-failover", summary: "Chooses the active geo-replication worker for each subvolume."
        ) {
            try await self.run(on: $0, $1)
        }
    }

    /// The number of nodes that check each volume.
    private static let nodes = 3

    /// Volumes that needed a change in the last run. A change must be needed twice in a row, so a
    /// brief restart does not move a worker.
    private let doubted = Mutex<Set<VolumeID>>([])

    /// Returns one role per set for each started session.
    static func roles(of volume: Volume) -> [RoleDemand] {
        GeoSessions(of: volume).all.filter { $0.state == .started }.flatMap { session in
            volume.topology.subvolumes.enumerated().map { number, set in
                RoleDemand(
                    GeoSessions.kind, of: volume.id, subject: "\(session.remote) set \(number + 1)",
                    tenure: .kept, bricks: set.filter { !$0.isArbiter },
                    holder: set.first { session.active?.contains($0.index) == true }?.index)
            }
        }
    }

    func run(on node: PeerID, _ core: any VolumeCore) async throws(GD2Error) {
        let before = doubted.withLock { doubted in
            defer { doubted = [] }
            return doubted
        }
        let own = try await core.startedVolumes().filter { volume in
            volume.head.tasks?[GeoSessions.kind] != nil
                && Set(volume.topology.bricks.map(\.peer)).sorted().prefix(Self.nodes).contains(
                    node)
        }
        guard !own.isEmpty else { return }
        let plan = try await core.roles(GeoSessions.kind, with: nil)
        for volume in own {
            if try await SessionResync.recordFinished(of: volume, core) { continue }
            let sessions = GeoSessions(of: volume)
            let next = await Self.assigned(sessions, of: volume, plan, core)
            guard next != sessions, !core.holdsFailover else { continue }
            doubted.withLock { _ = $0.insert(volume.id) }
            guard before.contains(volume.id) else { continue }
            _ = try await core.setGeoSessions(
                sessions, of: volume, for: RouteCall(caller: GeoSessions.kind, parameters: [:]))
        }
    }

    /// Returns `sessions`, which are about to be stored, with their active workers assigned.
    static func assigned(_ sessions: GeoSessions, of volume: Volume, _ core: any VolumeCore)
        async throws(GD2Error) -> GeoSessions
    {
        var next = volume
        next.head.tasks = [GeoSessions.kind: try sessions.task(for: volume, now: .now)]
            .merging(volume.head.tasks ?? [:]) { own, _ in own }
        let plan = try await core.roles(GeoSessions.kind, with: next)
        return await assigned(sessions, of: volume, plan, core)
    }

    /// The plan is based on node reports, which go stale while a gd2-brickd is down, so this also
    /// queries the nodes. A set with no online brick keeps its worker. A brick that was emptied has
    /// no older changelogs, so its worker would miss deletions and renames (GlusterFS
    /// geo-replication/syncdaemon/resource.py, `service_loop`). It is the last choice.
    private static func assigned(
        _ sessions: GeoSessions, of volume: Volume, _ plan: [VolumeID: [RoleChoice]],
        _ core: any VolumeCore
    ) async -> GeoSessions {
        var next = sessions
        for place in next.all.indices where next.all[place].state != .created {
            next.all[place].firstIndexEnd = next.all[place].firstIndexEnd ?? volume.nextIndex
        }
        guard volume.topology.layout.bricksCount > 1, var choices = plan[volume.id]?[...] else {
            return next
        }
        let peers = Set(volume.topology.bricks.map(\.peer))
        let answers = await core.query(GeoCalls.online, volume.id, on: peers)
        let healthy = Set(answers.values.flatMap { (try? $0.get()) ?? [] })
        let reachable = Set(answers.filter { (try? $0.value.get()) != nil }.keys)
        let histories = await core.query(GeoCalls.history, volume.id, on: reachable)
        func worker(_ choice: RoleChoice, to remote: String) -> Int? {
            let holder = choice.demand.holder
            let others = choice.demand.bricks.map(\.index)
            let order = (choice.order.map(\.index) + others.filter { $0 == holder } + others)
                .filter(healthy.contains)
            let isComplete = { (brick: Brick) -> Bool in
                switch histories[brick.peer] {
                case .success(let indices): indices[remote]?.contains(brick.index) == true
                // `conflict` comes from an older node, which keeps its turn.
                case .failure(let error): error.code == .conflict
                case nil: false
                }
            }
            let complete = Set(choice.demand.bricks.filter(isComplete).map(\.index))
            return order.first(where: complete.contains) ?? order.first ?? holder
        }
        let sets = volume.topology.subvolumes.count
        for place in next.all.indices where next.all[place].state == .started {
            let remote = next.all[place].volumeID
            next.all[place].active =
                choices.prefix(sets).compactMap { worker($0, to: remote) }.sorted()
            choices = choices.dropFirst(sets)
        }
        return next
    }
}

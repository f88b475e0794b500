import Feature
import GD2Error
import GeoReplicationAPI
import GlusterModel
import Placement
import Synchronization

/// Chooses the worker that copies each set. Left alone, GlusterFS takes the first brick, and so one
/// node would copy all sets.
final class ActiveWorkers: Routine {
    /// So many nodes of a volume check it.
    private static let nodes = 3
    static let online = NodeQuestion<VolumeID, Set<Int>>("geo-replication.online")
    static let answer = NodeAnswer(online) { id, node throws(GD2Error) in
        try await node.onlineBricks(of: node.knownVolume(id))
    }

    /// Volumes that needed a change in the last run. A restart alone moves nothing.
    private let doubted = Mutex<Set<VolumeID>>([])

    func run(on node: PeerID, _ core: any VolumeCore) async throws(GD2Error) {
        let before = doubted.withLock { doubted in
            defer { doubted = [] }
            return doubted
        }
        for volume in try await core.volumes() where volume.head.state == .started {
            let sessions = Sessions(of: volume)
            guard sessions.all.contains(where: { $0.state == .started }),
                Set(volume.topology.bricks.map(\.peer)).sorted().prefix(Self.nodes).contains(node),
                try await Self.assigned(sessions, of: volume, core) != sessions
            else { continue }
            doubted.withLock { _ = $0.insert(volume.id) }
            guard before.contains(volume.id) else { continue }
            _ = try await core.set(
                sessions, of: volume, for: RouteCall(caller: Sessions.kind, parameters: [:]))
        }
    }

    static func assigned(_ sessions: Sessions, of volume: Volume, _ core: any VolumeCore)
        async throws(GD2Error) -> Sessions
    {
        guard sessions.all.contains(where: { $0.state == .started }),
            volume.topology.layout.bricksCount > 1
        else { return sessions }
        let answers = await core.ask(online, volume.id, of: Set(volume.topology.bricks.map(\.peer)))
        let healthy = Set(answers.values.flatMap { (try? $0.get()) ?? [] })
        var load: [PeerID: Int] = [:]
        func count(_ session: Session, _ volume: Volume) {
            for brick in volume.topology.bricks where session.active?.contains(brick.index) == true
            {
                load[brick.peer, default: 0] += 1
            }
        }
        for other in try await core.volumes() where other.id != volume.id {
            for session in Sessions(of: other).all where session.state == .started {
                count(session, other)
            }
        }
        var next = sessions
        for (place, session) in sessions.all.enumerated() where session.state == .started {
            next.all[place].active = RolePlanner.holders(
                in: volume.topology.subvolumes, now: Set(session.active ?? []), healthy: healthy,
                load: load
            ).sorted()
            count(next.all[place], volume)
        }
        return next
    }
}

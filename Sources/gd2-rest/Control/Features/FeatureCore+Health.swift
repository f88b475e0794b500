import Feature
import GD2Error
import GlusterModel
import StoreAPI
import StoreMirror

extension FeatureCore {
    func emit(_ events: [FeatureEvent], of volume: Volume?) async throws(GD2Error) {
        let stored =
            volume.map { StoredEvent.volume(events, $0.head) }
            ?? events.map { StoredEvent($0.name, gluster: $0.gluster, $0.data) }
        do { try await store(stored) } catch { throw GD2Error(converting: error) }
    }

    /// Writes events that are not part of a configuration change.
    func store(_ events: [StoredEvent]) async throws {
        let recorder = EventRecorder(mirror: cluster.mirror, gates: cluster.gates)
        for start in stride(from: 0, to: events.count, by: Limits.eventsPerWrite) {
            let some = Array(events[start...].prefix(Limits.eventsPerWrite))
            let operations = try recorder.adding(some, to: [])
            guard !operations.isEmpty else { return }
            _ = try await cluster.store.txn(if: [], then: operations)
        }
    }

    func reportedOnline(of volume: Volume) -> Set<BrickID> {
        let (state, view) = (cluster.reader.current, cluster.mirror.view)
        let online = volume.topology.allBricks.filter { brick in
            view.isAlive(brick.peer) && state.isReportedOnline(brick, of: volume)
        }
        return Set(online.map(\.id))
    }

    var holdsFailover: Bool { cluster.changeGate.overload.refresh().holdsFailover }

    var alivePeers: Set<PeerID> {
        Set(cluster.reader.current.peers.keys.filter(cluster.mirror.view.isAlive))
    }
}

extension MirrorView {
    /// True while the node's gd2-store renews its lease.
    func isAlive(_ peer: PeerID) -> Bool {
        identity.map { values[$0.keys.alive(peer)] != nil } ?? false
    }
}

extension ClusterState {
    /// A dead node's last report stays in the store, so check that the node is alive, too.
    func isReportedOnline(_ brick: Brick, of volume: Volume) -> Bool {
        reports[volume.id]?[brick.peer]?.bricks
            .contains { $0.index == brick.index && $0.phase == .online } == true
    }
}

import EventLoops
import Feature
import GlusterModel
import RESTAPI
import StoreAPI
import StoreMirror
import Synchronization

/// Turns changes of health into events. One node examines the cluster every minute, and sooner when
/// a node or a brick goes offline or online. A healthy, idle cluster is examined less often.
final class HealthWatcher: Sendable {
    private struct State {
        var schedule = WatchSchedule()
        /// When each change that has not been announced yet was first found.
        var pending: [String: Duration] = [:]
    }

    private static let name = "health"

    private let doctor: DoctorRoute
    private let core: FeatureCore
    private let state = Mutex(State())

    init(doctor: DoctorRoute, core: FeatureCore) {
        self.doctor = doctor
        self.core = core
    }

    var reconciler: ControlReconciler {
        .periodic(Self.name, summary: "Records an event for each change of health.") { node, _ in
            try await self.run(on: node)
        }
    }

    private func run(on node: PeerID) async throws {
        // A check would add to the overload, and announce slow nodes as unreachable.
        guard !core.holdsFailover else { return state.withLock { $0.pending = [:] } }
        let cluster = core.cluster.reader.current
        let alive = core.alivePeers
        let candidates = alive.filter { cluster.peers[$0]?.isWitness == false }.sorted()
            .prefix(Limits.healthWatchers)
        guard let rank = candidates.firstIndex(of: node) else { return }
        let (local, offline) = (core.nodes.local, offlineBricks(cluster))
        let now = local.clock.now()
        let isBusy = local.isHostBusy() || !TransactionRunner.journals(local.mirror.view).isEmpty
        let isDue = state.withLock { state in
            let hasPending = !state.pending.isEmpty
            return state.schedule.begin(
                at: now, alive: alive, offline: offline, revision: cluster.revision,
                isBusy: isBusy, hasPending: hasPending)
        }
        guard isDue else { return }
        guard await !isWatched(by: Set(candidates[..<rank])) else {
            return state.withLock {
                $0.pending = [:]
                $0.schedule.end(with: nil)
            }
        }
        let changes = try await changes(cluster)
        // A change must last for two checks, so that a restart or a slow node causes no event.
        let confirmed = state.withLock { state in
            let known = state.pending
            state.pending = Dictionary(changes.map { ($0.key, known[$0.key] ?? now) }) { $1 }
            return changes.filter { now - (known[$0.key] ?? now) >= Limits.healthConfirmedAfter }
        }
        try await core.store(confirmed.map(\.event))
        state.withLock { state in for change in confirmed { state.pending[change.key] = nil } }
    }

    private func offlineBricks(_ cluster: ClusterState) -> Set<BrickID> {
        let bricks = cluster.volumes.values.filter { $0.head.state == .started }.flatMap { volume in
            volume.topology.allBricks.filter { !cluster.isReportedOnline($0, of: volume) }
        }
        return Set(bricks.map(\.id))
    }

    /// True if this task is running on one of `peers`. A node can be up while its gd2-rest is not.
    private func isWatched(by peers: Set<PeerID>) async -> Bool {
        guard !peers.isEmpty else { return false }
        let answers = await core.nodes.query(TaskCalls.list, TaskFilter(name: Self.name), on: peers)
        return answers.values.contains { answer in
            (try? answer.get())?.tasks.contains { ![.stuck, .paused, .failed].contains($0.state) }
                == true
        }
    }

    private func changes(_ cluster: ClusterState) async throws -> [AnnouncedHealth.Change] {
        let (found, surveyed, gaps) = try await doctor.examine(isThorough: false)
        state.withLock { $0.schedule.end(with: found) }
        // Without gd2-store, the other nodes have not been examined.
        guard !found.findings.contains(where: { $0.code == HealthCode.storeUnresponsive.rawValue })
        else { return [] }
        _ = await doctor.events.end()
        let uncertain = surveyed.filter {
            !$0.unread.isEmpty || !$0.bricks.allSatisfy(\.hasAnswered)
        }
        return doctor.events.announcedHealth.changes(
            to: found, peers: Dictionary(cluster.peers.values.map { ($0.name, "\($0.id)") }) { $1 },
            uncertain: Set(uncertain.map { "\($0.volume.name)" }), gaps: gaps)
    }
}

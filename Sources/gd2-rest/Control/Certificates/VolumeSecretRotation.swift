import EventLoops
import Feature
import FoundationEssentials
import GD2Error
import GlusterModel
import HostSystem
import StoreAPI
import StoreMirror
import Synchronization

/// Advances the replacement of the volume secret when all nodes have completed a phase. Every node
/// also keeps a copy of the record, and writes it back if the store is restored to an older one.
final class VolumeSecretRotation: Sendable {
    private struct Round {
        var step = 0
        var began = Duration.zero
        /// The nodes that have completed the step, and are not called again.
        var done: Set<PeerID> = []
    }

    private let cluster: ClusterAccess
    private let directory: String
    private let round = Mutex(Round())
    /// The record that the copy was last found to match.
    private let copied = Mutex<StoredVolumeSecret?>(nil)

    init(cluster: ClusterAccess, directory: String) {
        self.cluster = cluster
        self.directory = directory
    }

    var reconciler: ControlReconciler {
        ControlReconciler(
            "volume-secret", summary: "Completes the replacement of the volume secret.",
            schedule: .afterChanges(.seconds(2)), deadline: .seconds(120)
        ) { try self.runs($0) }
    }

    private func runs(_ context: ControlContext) throws -> [ReconcilerRun] {
        let view = cluster.mirror.view
        guard let identity = view.identity else { return [] }
        let known = view.values[identity.keys.volumeSecret]
        // The copy also replaces a damaged record, without which gd2-pmap has no volfiles.
        let stored = (try? StoredVolumeSecret.read(known)) ?? StoredVolumeSecret()
        var peers: Set<PeerID> = []
        if stored.phase != .settled {
            let all = Set(try cluster.current().peers.values.filter { !$0.isWitness }.map(\.id))
            if stored.coordinator(among: all.filter(view.isAlive)) == context.node { peers = all }
        }
        guard !peers.isEmpty || copied.withLock({ $0 != stored }) else { return [] }
        let file = "\(directory)/volume-secret-\(identity.cluster)"
        let run = ReconcilerRun { [peers] in
            var next = try await offEventLoops { try Self.newest(of: stored, andCopyAt: file) }
            if next == stored {
                self.copied.withLock { $0 = stored }
                if !peers.isEmpty { next = await self.poll(peers, stored, context.core) }
            }
            if next != stored { _ = try await next.write(over: known, self.cluster) }
        }
        return [run]
    }

    /// Updates the copy if it is older.
    static func newest(of stored: StoredVolumeSecret, andCopyAt file: String) throws
        -> StoredVolumeSecret
    {
        let saved = FileManager.default.contents(atPath: file).flatMap {
            try? RecordCoding.decode(StoredVolumeSecret.self, from: Array($0))
        }
        if let saved, saved.step > stored.step { return saved }
        if stored.step > saved?.step ?? 0 {
            try DurableFile.replace(file, with: RecordCoding.encode(stored))
        }
        return stored
    }

    private func poll(_ peers: Set<PeerID>, _ stored: StoredVolumeSecret, _ core: any VolumeCore)
        async -> StoredVolumeSecret
    {
        let now = ServiceClock.system.now()
        let current = round.withLock { known -> Round in
            if known.step != stored.step { known = Round(step: stored.step, began: now) }
            return known
        }
        let stage = DataPathCalls.Stage(
            step: stored.step, switchesClients: stored.phase == .switching)
        let pending = peers.subtracting(current.done)
        let answers = await core.perform(DataPathCalls.applySecret, stage, on: pending)
        var blockers: [String] = []
        for peer in pending {
            let name = core.peerName(peer)
            guard case .success(let remaining)? = answers[peer] else {
                // The error's text may change with each call, and each change is a store write.
                blockers.append("on \(name), gd2-brickd, gd2-pmap or a mount is not responding")
                continue
            }
            if remaining.isEmpty { round.withLock { _ = $0.done.insert(peer) } }
            blockers += Set(remaining).map { "on \(name), \($0)" }
        }
        var next = stored
        next.blocker = blockers.sorted().prefix(Limits.holdersNamed).joined(separator: "; ")
        let isOverdue = stored.isForced && now - current.began > Limits.forcedSecretPhase
        if blockers.isEmpty || isOverdue { next.advance() }
        return next
    }
}

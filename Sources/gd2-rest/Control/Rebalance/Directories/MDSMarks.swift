import Feature
import GD2Error
import GlusterModel
import RESTAPI
import Synchronization
import VolumeData

/// Gives every directory an MDS before a volume gets more sets.
///
/// DHT sets no MDS while a volume has one set, and an MDS leaves with its set. A client that
/// creates such a directory on an added set records an MDS in memory only. Its next lookup then
/// copies an owner and mode of zero to all sets (dht-selfheal.c, `dht_selfheal_dir_mkdir`;
/// dht-common.c, `dht_revalidate_cbk`; GlusterFS 10.3 and 11.1).
final class MDSMarks: Sendable {
    private struct Pass {
        /// Any other head may have other directories, for example after a snapshot restore.
        var head: VolumeHead
        var next = 0
    }

    static let shared = MDSMarks()
    /// What one request spends on marking. The change itself needs the rest of its timeout.
    private static let turn = Duration.seconds(20)
    private static let markedAtOnce = 500

    /// The passes that are unfinished, or whose request has not been repeated yet.
    private let passes = Mutex<[VolumeID: Pass]>([:])
    /// The volumes that the background task must finish.
    private let pending = Mutex<Set<VolumeID>>([])

    var reconciler: ControlReconciler {
        .periodic("directory-marks", summary: "Protects the owner and mode of directories.") {
            try await self.run(on: $0, $1)
        }
    }

    /// Throws an error with ``preparationField`` if the request must be repeated.
    func prepare(_ volume: Volume, _ core: any VolumeCore, for time: Duration = MDSMarks.turn)
        async throws(GD2Error)
    {
        let deadline = ContinuousClock.now + time
        let next = try await advance(volume, until: deadline, core)
        guard next == MDSCalls.buckets else { throw Self.unfinished(volume, next * 9 / 10) }
        try await Self.markNew(in: volume, until: deadline, core)
        passes.withLock { $0[volume.id] = nil }
    }

    /// As ``prepare(_:_:for:)``, for a change that must also work while a set is down. DHT creates
    /// no directories until that set is back, and the background task then marks them.
    func prepareIfAvailable(_ volume: Volume, _ core: any VolumeCore) async throws(GD2Error) {
        do { try await prepare(volume, core) } catch {
            if error.fields[preparationField] != nil { throw error }
            if volume.head.state == .started,
                await Outage(of: volume, core).unavailableSet(of: volume, core) == nil
            {
                throw error
            }
            schedule(volume.id)
        }
    }

    /// Marks a small volume at once, and leaves the rest or a failure to the background task.
    func begin(_ volume: Volume, _ core: any VolumeCore) async {
        do { try await prepare(volume, core, for: Self.turn / 4) } catch { schedule(volume.id) }
    }

    private func schedule(_ id: VolumeID) { pending.withLock { _ = $0.insert(id) } }

    /// Returns once the nodes are marking the directories that clients of a single set create.
    static func markNew(
        in volume: Volume, until deadline: ContinuousClock.Instant = .now + turn,
        _ core: any VolumeCore
    ) async throws(GD2Error) {
        guard volume.topology.subvolumes.count == 1, volume.head.state == .started else { return }
        var behind = Set(volume.topology.bricks.map(\.peer))
        while true {
            let answers = await core.perform(MDSCalls.markNew, volume.id, on: behind)
            // A brick that is down gets new directories, with their marks, from a heal.
            let reached = answers.compactMapValues { try? $0.get() }
            if reached.isEmpty {
                try core.requireAll(
                    answers, or: "cannot prepare the directories of volume \(volume.name)")
            }
            behind = Set(reached.filter { $0.value < MDSCalls.buckets }.keys)
            guard !behind.isEmpty, let least = reached.values.min() else { return }
            guard .now < deadline else {
                throw unfinished(volume, (MDSCalls.buckets * 9 + max(0, least)) / 10)
            }
        }
    }

    /// Returns the bucket that was reached.
    private func advance(
        _ volume: Volume, until deadline: ContinuousClock.Instant, _ core: any VolumeCore
    ) async throws(GD2Error) -> Int {
        var pass = passes.withLock { $0[volume.id] } ?? Pass(head: volume.head)
        if pass.head != volume.head { pass = Pass(head: volume.head) }
        while pass.next < MDSCalls.buckets {
            pass.next = try await Self.markBatch(of: volume, from: pass.next, until: deadline, core)
            passes.withLock { [pass] in $0[volume.id] = pass }
            guard .now < deadline else { break }
        }
        return pass.next
    }

    /// Returns the bucket at which to continue.
    private static func markBatch(
        of volume: Volume, from start: Int, until deadline: ContinuousClock.Instant,
        _ core: any VolumeCore
    ) async throws(GD2Error) -> Int {
        let batch = await MDSBatch.survey(volume, from: start, core)
        try batch.requireAllSets(core)
        var (unmarked, end) = (batch.unmarked, batch.end)
        if !unmarked.isEmpty, volume.topology.subvolumes.count > 1 {
            // A directory may have been created after its MDS was surveyed.
            let again = await MDSBatch.survey(volume, from: start, core)
            try again.requireAllSets(core)
            unmarked = again.unmarked.filter { unmarked[$0.key] != nil }
            end = min(end, again.end)
        }
        var left = unmarked.sorted { $0.key < $1.key }[...]
        while !left.isEmpty {
            for (brick, entries) in Dictionary(grouping: left.prefix(markedAtOnce), by: \.value) {
                try await batch.mark(entries.map(\.key), on: brick, core)
            }
            left = left.dropFirst(markedAtOnce)
            if .now > deadline, let id = left.first?.key {
                return Int(id.prefix(4), radix: 16) ?? start
            }
        }
        return min(max(end, start), MDSCalls.buckets)
    }

    private func run(on node: PeerID, _ core: any VolumeCore) async throws(GD2Error) {
        let isScanned = try await core.startedVolumes().contains {
            $0.topology.bricks.count > $0.topology.layout.bricksCount
                && !$0.bricks(of: node).isEmpty
        }
        if isScanned,
            case .success(let ids) = await core.perform(MDSCalls.takeUnmarked, true, on: [node])[
                node]
        {
            ids.forEach(schedule)
        }
        let due = pending.withLock { $0 }
        guard !due.isEmpty || passes.withLock({ !$0.isEmpty }) else { return }
        let volumes = try await core.volumes()
        let known = Set(volumes.map(\.id))
        pending.withLock { $0.subtract(due.subtracting(known)) }
        passes.withLock { $0 = $0.filter { known.contains($0.key) } }
        let deadline = ContinuousClock.now + Self.turn
        try await volumes.filter { due.contains($0.id) }.shuffled().tryEach { volume in
            guard .now < deadline,
                try await advance(volume, until: deadline, core) == MDSCalls.buckets
            else { return }
            pending.withLock { _ = $0.remove(volume.id) }
            passes.withLock { $0[volume.id] = nil }
        }
    }

    private static func unfinished(_ volume: Volume, _ bucket: Int) -> GD2Error {
        let percent = bucket * 100 / MDSCalls.buckets
        return GD2Error(
            .unavailable,
            "the directories of volume \(volume.name) are being prepared for new bricks "
                + "(\(percent)% done); repeat the request to continue",
            fields: [preparationField: "\(percent)"])
    }
}

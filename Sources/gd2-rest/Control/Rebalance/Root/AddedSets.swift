import Feature
import GD2Error
import GlusterModel
import Synchronization
import VolumeData

/// Creates the top-level directories (``TopDirectories``), ACLs and a root layout on an added set.
///
/// DHT repairs the root's owner and mode from a set whose root has a layout. If a lookup finds no
/// such set, DHT writes mode 000 instead (dht-common.c, `dht_lookup_dir_cbk`). An added set has no
/// layout until a rebalance, so gd2 gives it one with an empty range. DHT can then use the set as a
/// repair source, so its root must already have the correct owner and mode.
final class AddedSets: Sendable {
    var reconciler: ControlReconciler {
        .periodic("added-sets", summary: "Prepares the root directory of new bricks.") {
            try await self.run(on: $0, $1)
        }
    }

    /// The generation at which each pending volume was mounted. A read-only volume can stay pending
    /// indefinitely, and must not be mounted on every run.
    private let mounted = Mutex<[VolumeID: Int]>([:])

    /// If every root has a layout, a run costs at most one local request.
    func run(on node: PeerID, _ core: any VolumeCore) async throws(GD2Error) {
        let grown = try await core.startedVolumes().filter {
            $0.head.generation > 1 && $0.head.snapshot == nil
                && $0.topology.subvolumes.count > 1 && !$0.bricks(of: node).isEmpty
        }
        guard !grown.isEmpty,
            case .success(let ids) = await core.query(
                RootCalls.missingLayouts, grown.map(\.id), on: [node])[node]
        else { return }
        let (pending, due) = (Set(ids), Set(ids.shuffled().prefix(SurveyLimits.fillsAtOnce)))
        mounted.withLock { $0 = $0.filter { pending.contains($0.key) } }
        _ = await grown.filter { due.contains($0.id) }.gather { [self] volume -> [Bool] in
            if mounted.withLock({ $0[volume.id] }) == volume.head.generation {
                await Self.addLayouts(to: volume, core)
            } else if await Self.prepare(in: volume, core) {
                mounted.withLock { $0[volume.id] = volume.head.generation }
            }
            return []
        }
    }

    /// Returns false if there is no added set to prepare. Also returns false if any set is
    /// unavailable, because a lookup could then reset the root's mode or hide directories.
    static func prepare(in volume: Volume, _ core: any VolumeCore) async -> Bool {
        let roots = await RootSurvey(of: volume, core).roots
        guard roots.values.contains(where: { $0.hasRange == true }),
            volume.topology.subvolumes.contains(where: { set in
                set.allSatisfy { roots[$0.index]?.hasRange != true }
            })
        else { return false }
        let outage = await Outage(of: volume, core)
        guard await outage.unavailableSet(of: volume, core) == nil else { return false }
        await TopDirectories.spread(in: volume, during: outage, core)
        // The layouts end the retries of the periodic task, so they come last. The other bricks of
        // its set cover a node that misses this call.
        let sources = volume.topology.bricks.filter { roots[$0.index]?.hasRange == true }
        _ = await core.perform(MDSCalls.copyACLs, volume.id, on: Set(sources.map(\.peer)))
        await addLayouts(to: volume, core)
        return true
    }

    /// After a failure, the next periodic run tries again.
    static func addLayouts(to volume: Volume, _ core: any VolumeCore) async {
        let sets = volume.topology.subvolumes.map { $0.map(\.index) }
        let indices = ready(sets, await RootSurvey(of: volume, core).roots)
        let bricks = volume.topology.bricks.filter { indices.contains($0.index) }
        guard !bricks.isEmpty else { return }
        let request = RootCalls.Bricks(volume: volume.id, ids: Set(bricks.map(\.id)))
        _ = await core.perform(RootCalls.addEmptyLayout, request, on: Set(bricks.map(\.peer)))
    }

    /// Returns the bricks that are ready for an empty layout. Skips sets with an unreadable brick.
    static func ready(_ sets: [[Int]], _ roots: [Int: BrickRoot]) -> Set<Int> {
        let sources = Set(roots.values.filter { $0.hasRange == true }.map(\.modeAndOwner))
        guard let source = sources.first, sources.count == 1 else { return [] }
        let added = sets.filter { set in
            set.allSatisfy { roots[$0]?.modeAndOwner == source && roots[$0]?.hasRange != true }
        }
        return Set(added.joined().filter { roots[$0]?.hasRange == nil })
    }
}

import Feature
import GD2Error
import GlusterModel
import VolumeData

/// Unblocks self-heal for directories whose timestamps differ between bricks of a dispersed set.
///
/// Self-heal needs identical metadata, including timestamps, on as many bricks as there are data
/// fragments (GlusterFS ec-heal.c, `ec_heal_metadata_find_direction`). After overlapping outages,
/// too few bricks may match. The directory then never heals, and clients may be unable to list it.
/// This task copies the newest timestamps between otherwise identical bricks so that the
/// self-heal daemon can proceed.
struct DirectoryTimes: Sendable {
    var reconciler: ControlReconciler {
        .periodic(
            "directory-times",
            summary: "Fixes mismatched directory timestamps so that dispersed volumes can heal."
        ) {
            try await self.run(on: $0, $1)
        }
    }

    /// When nothing needs healing, a run costs at most one local request.
    func run(on node: PeerID, _ core: any VolumeCore) async throws(GD2Error) {
        let volumes = try await core.startedVolumes().filter { volume in
            guard case .disperse = volume.topology.layout else { return false }
            return SelfHealDaemon.isOn(volume) && !volume.bricks(of: node).isEmpty
        }.shuffled().prefix(SurveyLimits.fillsAtOnce)
        // Failures are retried on the next run. The doctor reports when gd2-brickd is down.
        guard !volumes.isEmpty else { return }
        let answer = await core.query(DirectoryCalls.pending, volumes.map(\.id), on: [node])[node]
        guard case .success(let found) = answer else { return }
        _ = await Array(volumes).gather { volume -> [Bool] in
            // To keep a run short, it handles only one set per volume.
            guard let (index, ids) = found[volume.id]?.randomElement(),
                let set = volume.topology.subvolumes.first(where: {
                    $0.contains { $0.index == index }
                })
            else { return [] }
            await Self.repair(ids, in: Array(set), of: volume, core)
            return []
        }
    }

    private static func repair(
        _ ids: [String], in set: [Brick], of volume: Volume, _ core: any VolumeCore
    ) async {
        guard case .disperse(let count, let redundancy) = volume.topology.layout else { return }
        let query = DirectoryCalls.Query(volume: volume.id, bricks: Set(set.map(\.index)), ids: ids)
        let peers = Set(set.map(\.peer))
        func read() async -> [Int: [String: DirectoryMetadata]] {
            let answers = await core.query(DirectoryCalls.metadata, query, on: peers)
            return answers.values.reduce(into: [:]) { all, answer in
                all.merge((try? answer.get()) ?? [:]) { $1 }
            }
        }
        let first = await read()
        for id in ids {
            let bricks = first.compactMapValues { $0[id] }
            let times = DirectoryMetadata.repair(bricks, needed: count - redundancy)
            // Timestamps also differ during a write, so read again to check that nothing changed.
            guard bricks.count == count, !times.isEmpty,
                await read().compactMapValues({ $0[id] }) == bricks
            else { continue }
            let update = DirectoryCalls.Update(volume: volume.id, id: id, times: times)
            _ = await core.perform(DirectoryCalls.setTimes, update, on: peers)
        }
    }
}

extension DirectoryMetadata {
    /// Returns the timestamps to write, keyed by brick index, to make `needed` bricks identical.
    /// A brick qualifies only if its mode, owner and attributes match a brick with the highest
    /// version, so outdated bricks cannot outvote a newer mode or attribute.
    static func repair(_ bricks: [Int: DirectoryMetadata], needed: Int) -> [Int: [UInt8]] {
        let all = bricks.values
        let canHeal = all.contains { one in
            all.count { $0.matches(one) && $0.times == one.times } >= needed
        }
        guard !canHeal, let highest = all.map(\.version).max(by: precedes) else { return [:] }
        for newest in all where newest.version == highest {
            let group = bricks.filter { $0.value.matches(newest) }
            guard group.count >= needed, let times = group.values.map(\.times).max(by: precedes)
            else { continue }
            return group.filter { $0.value.times != times }.mapValues { _ in times }
        }
        return [:]
    }

    private func matches(_ other: DirectoryMetadata) -> Bool {
        modeAndOwner == other.modeAndOwner && attributes == other.attributes
    }

    private static func precedes(_ one: [UInt8], _ other: [UInt8]) -> Bool {
        one.lexicographicallyPrecedes(other)
    }
}

import Feature
import GD2Error
import GlusterModel
import VolumeData

/// A range of a volume's directories, as the bricks store them.
struct MDSBatch {
    let volume: Volume
    /// By brick index. An unavailable brick has no entry.
    var bricks: [Int: MDSCalls.Batch] = [:]
    var failures: [PeerID: GD2Error] = [:]

    static func survey(_ volume: Volume, from bucket: Int, _ core: any VolumeCore) async -> Self {
        var batch = MDSBatch(volume: volume)
        let answers = await core.perform(
            MDSCalls.survey, MDSCalls.Start(volume, bucket: bucket),
            on: Set(volume.topology.bricks.map(\.peer)))
        for (peer, answer) in answers {
            switch answer {
            case .success(let part): batch.bricks.merge(part) { $1 }
            case .failure(let error): batch.failures[peer] = error
            }
        }
        return batch
    }

    /// The first bucket that some brick has not reported.
    var end: Int { bricks.values.map(\.end).min() ?? 0 }

    /// Throws if a whole set is unavailable, because it may be the MDS of any directory.
    func requireAllSets(_ core: any VolumeCore) throws(GD2Error) {
        let set = volume.topology.subvolumes.first { $0.allSatisfy { bricks[$0.index] == nil } }
        guard let brick = set?.first else { return }
        throw GD2Error(
            .unavailable,
            "cannot prepare the directories of volume \(volume.name) on \(core.name(of: brick)): "
                + (failures[brick.peer]?.message
                    ?? "the brick is unreachable or not writable; check its node and disk"))
    }

    /// The directories that no set has marked on all its bricks, each with a brick of the set that
    /// should be its MDS. That is the set with a partial mark, or else the oldest one.
    var unmarked: [String: Brick] {
        var (chosen, partial, marked) = ([String: Brick](), Set<String>(), Set<String>())
        let end = end
        for set in volume.topology.subvolumes {
            var (with, without) = (Set<String>(), [String: Brick]())
            for brick in set.reversed() {
                for (id, isMarked) in bricks[brick.index]?.isMarked ?? [:]
                where Int(id.prefix(4), radix: 16) ?? end < end {
                    if isMarked { with.insert(id) } else { without[id] = brick }
                }
            }
            marked.formUnion(with.subtracting(without.keys))
            for (id, brick) in without
            where with.contains(id) ? partial.insert(id).inserted : chosen[id] == nil {
                chosen[id] = brick
            }
        }
        return chosen.filter { !marked.contains($0.key) }
    }

    /// Marks up to one call's worth of directories on the set of `brick`.
    func mark(_ ids: [String], on brick: Brick, _ core: any VolumeCore) async throws(GD2Error) {
        let set = volume.topology.subvolumes.first { $0.contains(brick) } ?? []
        let available = set.filter { bricks[$0.index] != nil }
        // The bricks of a dispersed set must agree at every moment, or clients get EIO.
        let isDispersed = if case .disperse = volume.topology.layout { true } else { false }
        let needsClient =
            volume.head.state == .started && (isDispersed || available.count < set.count)
        let targets = needsClient ? [brick] : available
        let request = MDSCalls.Directories(
            outage: needsClient
                ? await Outage(of: volume, core) : Outage(volume: volume.id, bricks: []),
            generation: volume.head.generation, bricks: targets.map(\.index), ids: ids)
        let answers = await core.perform(
            needsClient ? MDSCalls.markMounted : MDSCalls.mark, request,
            on: Set(targets.map(\.peer)))
        try core.requireAll(answers, or: "cannot prepare the directories of volume \(volume.name)")
    }
}

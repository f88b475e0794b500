import Feature
import FeatureModel
import GD2Error
import GlusterModel

extension Snapshot {
    /// Returns the missing bricks of the first set that has too few bricks left, or nil if all sets
    /// are readable. Less than half of a set is enough only if no replica had missed changes.
    func blockers(among isMissing: (Brick) -> Bool) -> [Brick]? {
        topology.subvolumes.first { set in
            let left = set.filter { !isMissing($0) }
            return (2 * left.count < set.count && !isComplete(set, with: left))
                || left.count { !$0.isArbiter } < topology.layout.sizeFactor
        }?.filter(isMissing)
    }

    /// Returns whether the copies of the bricks in `left` are known to have every file of `set`.
    func isComplete(_ set: ArraySlice<Brick>, with left: [Brick]) -> Bool {
        if left.count == set.count { return true }
        let copies = left.count { !$0.isArbiter }
        guard copies >= topology.layout.sizeFactor else { return false }
        if let unhealed { return !set.contains { unhealed.contains($0.index) } }
        // With the default quorum, every write has reached a majority of the set.
        return 2 * copies > set.count
    }

    /// Returns the remaining brick to clone in place of a missing one, by the missing brick's
    /// index. Without client quorum a set cannot even be read, so a minority is cloned repeatedly
    /// until it is a majority.
    func substitutes(for missing: Set<Int>) -> [Int: Brick] {
        var substitutes: [Int: Brick] = [:]
        for set in topology.subvolumes {
            let left: [Brick] = set.filter { !missing.contains($0.index) }
            guard 2 * left.count < set.count, let source = left.first(where: { !$0.isArbiter })
            else { continue }
            let gone: [Brick] = set.filter { missing.contains($0.index) && !$0.isArbiter }
            let needed: Int = set.count / 2 + 1 - left.count
            for brick in gone.prefix(needed) { substitutes[brick.index] = source }
        }
        return substitutes
    }

    /// Returns the snapshot with each of these bricks placed on the disk of its substitute.
    func placing(_ substitutes: [Int: Brick]) -> Snapshot {
        var placed = self
        for (place, brick) in topology.bricks.enumerated() {
            guard let source = substitutes[brick.index] else { continue }
            placed.topology.bricks[place] = source
            placed.topology.bricks[place].index = brick.index
            placed.disks?[brick.index] = disks?[source.index]
        }
        return placed
    }

    /// Returns the indices of the bricks whose copies are missing or unreachable. Throws if too few
    /// copies remain.
    func missingCopies(on members: Set<PeerID>, or refusal: String, _ core: any VolumeCore)
        async throws(GD2Error) -> Set<Int>
    {
        let peers = members.intersection(topology.bricks.map(\.peer))
        let answers = await core.query(SnapshotCalls.status, .init(snapshot: self), on: peers)
        var causes: [Int: String] = [:]
        for brick in topology.bricks {
            switch answers[brick.peer] {
            case .success(let copies):
                if copies[brick.index]?.isThere != true { causes[brick.index] = "is missing" }
            case .failure(let error): causes[brick.index] = "is unavailable (\(error.message))"
            case nil: causes[brick.index] = "is on a node that has left the cluster"
            }
        }
        guard let lost = blockers(among: { causes[$0.index] != nil }) else {
            return Set(causes.keys)
        }
        let reasons = lost.map {
            "the snapshot data of brick \(core.name(of: $0)) \(causes[$0.index] ?? "")"
        }
        throw GD2Error(.conflict, "\(refusal): \(reasons.joined(separator: "; "))")
    }
}

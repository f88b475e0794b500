/// If new replicas are a write quorum on their own, clients keep writing to them while the only
/// complete copy is down. Files then exist twice with different IDs, and the heal deletes some of
/// them. The quorum of such a set is raised until it has healed (docs/internals/replicas.md).
extension Volume {
    /// The number of bricks that clients must reach, or nil if the volume's options apply.
    public func raisedQuorum(of set: some Collection<Brick>) -> Int? {
        let unhealed = set.map(\.index).filter { head.unhealed?.contains($0) == true }
        return isQuorum(unhealed, in: set) ? unhealed.count + 1 : nil
    }

    /// Updates ``VolumeHead/unhealed``. It lists a set's bricks only if they form a quorum.
    public mutating func setUnhealed(adding added: Set<Int> = [], removing removed: Set<Int> = []) {
        let all = Set(head.unhealed ?? []).subtracting(removed).union(added)
        let kept = topology.subvolumes.flatMap { set in
            let unhealed = set.map(\.index).filter(all.contains)
            return isQuorum(unhealed, in: set) ? unhealed : []
        }
        head.unhealed = kept.isEmpty ? nil : kept
    }

    /// Updates ``VolumeHead/unhealed`` for the change from `old` to the volume's topology.
    public mutating func setUnhealed(after old: Topology) {
        let (before, after) = (Set(old.bricks.map(\.id)), Set(topology.bricks.map(\.id)))
        // A brick leaves only if no other brick of its set is new.
        let checked = old.subvolumes.filter { $0.contains { !after.contains($0.id) } }.joined()
        var added = topology.bricks.filter { !before.contains($0.id) }
        if topology.layout.bricksCount < old.layout.bricksCount {
            // After a set shrinks, its first brick may be outdated and form a quorum on its own.
            added += topology.subvolumes.compactMap(\.first)
        }
        setUnhealed(adding: Set(added.map(\.index)), removing: Set(checked.map(\.index)))
    }

    /// With `auto`, exactly half of a set is a quorum if it includes the first brick (GlusterFS
    /// afr-transaction.c, `afr_has_quorum`). A thin arbiter keeps its own record of a new brick.
    private func isQuorum(_ bricks: [Int], in set: some Collection<Brick>) -> Bool {
        guard case .replicate = topology.layout, topology.thinArbiter == nil,
            !bricks.isEmpty, bricks.count < set.count, let quorum = WriteQuorum(of: self)
        else { return false }
        switch quorum.kind {
        case .none: return false
        case .fixed: return bricks.count >= quorum.bricks
        case .auto:
            return bricks.count * 2 > set.count
                || bricks.count * 2 == set.count && bricks.first == set.first?.index
        }
    }
}

public import GlusterModel

/// Gives a role to one brick of each set, spread over the nodes.
public enum RolePlanner {
    /// The indices of the bricks that have the role next. A healthy holder keeps it, since moving
    /// it repeats work. So does one in a set where no brick is healthy. `load`: the roles that
    /// each node has elsewhere.
    public static func holders(
        in sets: [ArraySlice<Brick>], now: Set<Int>, healthy: Set<Int>, load: [PeerID: Int]
    ) -> Set<Int> {
        var (load, next) = (load, Set<Int>())
        func give(to brick: Brick) {
            next.insert(brick.index)
            load[brick.peer, default: 0] += 1
        }
        var open: [[Brick]] = []
        for set in sets {
            let able = Array(set).filter { healthy.contains($0.index) && !$0.isArbiter }
            if let holder = (able.isEmpty ? Array(set) : able).first(where: {
                now.contains($0.index)
            }) {
                give(to: holder)
            } else {
                open.append(able)
            }
        }
        // Sets with little choice go first.
        for able in open.sorted(by: { $0.count < $1.count }) {
            if let best = able.min(by: { load[$0.peer] ?? 0 < load[$1.peer] ?? 0 }) {
                give(to: best)
            }
        }
        return next
    }
}

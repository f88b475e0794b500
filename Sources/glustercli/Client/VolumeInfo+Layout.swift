package import RESTAPI

extension VolumeInfo {
    /// Sets x bricks per set = bricks, as in GlusterFS's cli-rpc-ops.c.
    package var layoutText: String {
        let sets = subvols.count
        let bricks = subvols.map(\.bricks.count).reduce(0, +)
        switch type {
        case .distribute: return "\(bricks)"
        case .replicate, .distributedReplicate:
            guard let arbiters = arbiterCount, arbiters > 0 else {
                return "\(sets) x \(replicaCount) = \(bricks)"
            }
            return "\(sets) x (\(replicaCount) + \(arbiters)) = \(bricks)"
        case .disperse, .distributedDisperse:
            let redundancy = disperseRedundancyCount ?? 0
            let size = disperseCount ?? subvols.first?.bricks.count ?? 0
            return "\(sets) x (\(size - redundancy) + \(redundancy)) = \(bricks)"
        }
    }
}

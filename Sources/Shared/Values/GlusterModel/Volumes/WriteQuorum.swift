/// How many bricks of a subvolume clients must reach to write to it.
public struct WriteQuorum {
    enum Kind: String { case none, auto, fixed }

    public let bricks: Int
    let kind: Kind

    /// Nil for a volume that keeps each file on one brick.
    public init?(of volume: Volume) {
        switch volume.topology.layout {
        case .distribute: return nil
        case .disperse(let bricks, let redundancy):
            (self.bricks, kind) = (bricks - redundancy, .fixed)
        case .replicate:
            // Matches fix_quorum_options in GlusterFS's xlators/cluster/afr/src/afr.c (v10.3): the
            // default is `auto` for three or more replicas.
            let copies = volume.topology.layout.bricksCount
            let type = volume.options["cluster.quorum-type"] ?? (copies > 2 ? "auto" : "none")
            kind = Kind(rawValue: type) ?? .none
            switch kind {
            case .auto: bricks = (copies + 1) / 2
            case .fixed:
                let set = volume.options["cluster.quorum-count"].flatMap { Int($0) }
                bricks = min(max(set ?? 1, 1), copies)
            case .none: bricks = 1
            }
        }
    }
}

public import GlusterModel

/// One brick of a volume in the place of another: what the volume is like afterwards. The new one
/// keeps the index, so that the names of xlators and of AFR's changelogs stay.
public struct Replacement: Hashable, Sendable {
    public var topology: Topology
    public var old: Brick
    public var new: Brick
    /// The other bricks of its set, which have the data; for a thin arbiter, all bricks.
    public var others: [Brick]

    /// `place` is where the new brick is to be; `force` allows two bricks of a set on one host.
    public init(
        of old: Brick, in topology: Topology, by place: VolumeWish.BrickWish, force: Bool,
        using generator: inout some RandomNumberGenerator
    ) throws(ReplacementError) {
        guard topology.allBricks.contains(old) else { throw .noBrick(old.path) }
        guard old.peer != place.peer || old.path != place.path else { throw .samePlace(old.path) }
        for brick in topology.allBricks where brick.peer == place.peer {
            if brick.path.contains(place.path) || place.path.contains(brick.path) {
                throw .overlap(place.path, brick.path)
            }
            if brick.path.dashed == place.path.dashed { throw .sameName(place.path, brick.path) }
        }
        let sets = topology.subvolumes
        others = sets.first { $0.contains(old) }?.filter { $0 != old } ?? topology.bricks
        let arbiter = topology.thinArbiter?.brick.flatMap { $0 == old ? nil : [$0] } ?? []
        if !force, let neighbour = (others + arbiter).first(where: { $0.peer == place.peer }) {
            throw .sameHost(
                set: sets.firstIndex { $0.contains(old) || $0.contains(neighbour) } ?? 0)
        }
        self.old = old
        new = Brick(
            id: BrickID(using: &generator), peer: place.peer, path: place.path, index: old.index,
            isArbiter: old.isArbiter)
        self.topology = topology
        if let position = topology.bricks.firstIndex(of: old) {
            self.topology.bricks[position] = new
        } else {
            self.topology.thinArbiter = .brick(new)
        }
    }

    /// Where `next` was planned already. Nil if it has no brick in the place of `old`.
    public init?(of old: Brick, in topology: Topology, becoming next: Topology) {
        guard let new = next.allBricks.first(where: { $0.index == old.index }) else { return nil }
        self.old = old
        self.new = new
        self.topology = next
        others =
            topology.subvolumes.first { $0.contains(old) }?.filter { $0 != old } ?? topology.bricks
    }

    /// Throws where those of ``others`` that are online, by index, have not all the data: nobody
    /// could fill the new brick then.
    public func checkData(online: Set<Int>) throws(ReplacementError) {
        try Self.checkData(others.filter { online.contains($0.index) }, topology.layout)
    }

    /// Throws where `found`, bricks of one set, have not all the data.
    public static func checkData(
        _ found: [Brick], _ layout: SubvolumeLayout
    ) throws(ReplacementError) {
        switch layout {
        case .distribute: throw .distribute
        case .replicate:
            guard found.contains(where: { !$0.isArbiter }) else {
                throw .noData(online: found.count, needed: 1, isDisperse: false)
            }
        case .disperse(let bricks, let redundancy):
            guard found.count >= bricks - redundancy else {
                throw .noData(
                    online: found.count, needed: bricks - redundancy, isDisperse: true)
            }
        }
    }
}

/// Why a brick is not replaced, and what would be accepted.
public enum ReplacementError: Error, Equatable, CustomStringConvertible {
    case distribute
    case noBrick(BrickPath)
    case samePlace(BrickPath)
    case overlap(BrickPath, BrickPath)
    case sameName(BrickPath, BrickPath)
    case sameHost(set: Int)
    case noData(online: Int, needed: Int, isDisperse: Bool)

    public var description: String {
        switch self {
        case .distribute:
            "its bricks hold the only copy of their files, which would be lost: only bricks of "
                + "replicate and disperse volumes are replaced; use add-brick and remove-brick, "
                + "or move-brick"
        case .noBrick(let path): "\(path) is not one of its bricks"
        case .samePlace(let path):
            "\(path) would be replaced by itself: name another directory (mv the old one away, or "
                + "use one beside it)"
        case .overlap(let new, let brick):
            "\(new) is, contains or lies in \(brick), a brick of the same volume: use a directory "
                + "apart from it"
        case .sameName(let new, let brick):
            "\(new) and the brick \(brick) of the same host would both be called "
                + "\(new.dashed): use another name"
        case .sameHost(let set):
            "set \(set + 1) would have more than one brick on one host, so that the loss of the "
                + "host loses more than one copy: use another host, or add force"
        case .noData(let online, let needed, let isDisperse):
            isDisperse
                ? "of the other bricks of its set \(online) are online and \(needed) are needed to "
                    + "have the data: start them first (glustercli volume status)"
                : "no other brick of its set that has the data is online, so nothing could be "
                    + "healed from: start one first (glustercli volume status)"
        }
    }
}

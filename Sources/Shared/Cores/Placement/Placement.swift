public import GlusterModel

/// The requested layout of a volume, before validation.
public struct VolumeSpec: Hashable, Sendable {
    public struct Subvolume: Hashable, Sendable {
        /// `distribute`, `replicate` or `disperse`; case-insensitive.
        public var type: String
        public var bricks: [RequestedBrick]
        /// The number of data replicas, excluding the arbiter; nil if unspecified.
        public var copies: Int?
        public var arbiters: Int?
        public var disperse: Int?
        public var disperseData: Int?
        public var redundancy: Int?

        public init(type: String, bricks: [RequestedBrick]) {
            self.type = type
            self.bricks = bricks
        }

        var numbers: [Int] {
            [copies, arbiters, disperse, disperseData, redundancy].compactMap(\.self)
        }
    }

    public struct RequestedBrick: Hashable, Sendable {
        public var peer: PeerID
        public var path: BrickPath

        public init(peer: PeerID, path: BrickPath) {
            self.peer = peer
            self.path = path
        }
    }

    public enum ThinArbiter: Hashable, Sendable {
        case peer(RequestedBrick)
        /// On a host outside the cluster.
        case elsewhere(host: String, path: BrickPath)
    }

    public var subvolumes: [Subvolume]
    public var thinArbiter: ThinArbiter?
    /// Allows what is possible but unwise.
    public var force: Bool

    public init(subvolumes: [Subvolume], force: Bool) {
        self.subvolumes = subvolumes
        self.force = force
    }
}

/// Why a requested layout is invalid, and what would be accepted.
public enum PlacementError: Error, Equatable, CustomStringConvertible {
    case noBricks
    case badNumber(Int)
    case unknownType(String)
    case mixed
    case badReplica(Int)
    case badArbiter(Int, copies: Int)
    case badDisperse(bricks: Int, redundancy: Int)
    case bricksCount(given: Int, multipleOf: Int)
    case copiesCount(given: Int, needed: Int)
    case overlap(BrickPath, BrickPath)
    case sameName(BrickPath, BrickPath)
    case sameHost(PeerID, subvolume: Int)
    case badThinArbiter
    case thinArbiterWithBricks

    public var description: String {
        switch self {
        case .noBricks:
            "every subvolume needs at least one brick; specify bricks as HOST:/PATH"
        case .badNumber(let number):
            "invalid count \(number) for replica, arbiter, disperse or redundancy: expected a "
                + "number from 0 to \(Placement.numberMax)"
        case .unknownType(let type):
            "unknown subvolume type \"\(type)\"; expected distribute, replicate or disperse"
        case .mixed: "all subvolumes of a volume must have the same type and number of bricks"
        case .badReplica(let copies):
            "invalid replica count \(copies); expected 2 to \(SubvolumeLayout.copiesMax)"
        case .badArbiter(let count, let copies):
            "an arbiter count of \(count) with \(copies) data bricks is not supported; use 2 "
                + "data bricks and 1 arbiter (replica 3 arbiter 1)"
        case .badDisperse(let bricks, let redundancy):
            "disperse \(bricks) with redundancy \(redundancy) is invalid: "
                + (SubvolumeLayout.advice(onDisperse: bricks, redundancy: redundancy)
                    ?? "the disperse count must equal the data count plus the redundancy count")
        case .bricksCount(let given, let multiple):
            "the number of bricks must be a multiple of \(multiple), got \(given); "
                + SubvolumeLayout.advice(onBricks: given, setsOf: multiple)
        case .copiesCount(let given, let needed):
            "to raise the replica count, add the same number of bricks to every replica set; "
                + "expected \(needed) in total, got \(given)"
        case .sameName(let one, let other):
            "bricks \(one) and \(other) on the same node conflict, because GlusterFS converts "
                + "both paths to the name \(one.dashed) for internal use; choose a different "
                + "path for one brick"
        case .overlap(let one, let other) where one == other:
            "brick \(one) is already in the volume, or is listed twice for the same node"
        case .overlap(let one, let other):
            "bricks \(one) and \(other) on the same node overlap; use separate directories that "
                + "are not nested"
        case .sameHost(_, let subvolume):
            "replica or disperse set \(subvolume + 1) has several bricks on the same node, "
                + "so one node failure would take them all offline; "
                + "use different nodes, or override with \"force\""
        case .badThinArbiter:
            "a thin arbiter requires replica 2 and cannot be combined with a regular arbiter; "
                + "use replica 2 thin-arbiter 1"
        case .thinArbiterWithBricks:
            "the thin arbiter is on the same node as a brick of the volume, so one node failure "
                + "would take both offline; use another node, or override with \"force\""
        }
    }
}

/// Validates a requested layout and turns it into a topology.
public enum Placement {
    /// No set of bricks is larger; it also keeps sums from overflowing.
    static let numberMax = 4_096

    public static func topology(
        for spec: VolumeSpec, using generator: inout some RandomNumberGenerator
    ) throws(PlacementError) -> Topology {
        for subvolume in spec.subvolumes { try checkNumbers(subvolume) }
        guard let first = spec.subvolumes.first,
            spec.subvolumes.allSatisfy({ !$0.bricks.isEmpty })
        else { throw .noBricks }
        let layout = try layout(of: first)
        for subvolume in spec.subvolumes.dropFirst() {
            guard try self.layout(of: subvolume) == layout else { throw .mixed }
        }
        for subvolume in spec.subvolumes where subvolume.bricks.count % layout.bricksCount != 0 {
            throw .bricksCount(given: subvolume.bricks.count, multipleOf: layout.bricksCount)
        }
        let specs = spec.subvolumes.flatMap(\.bricks)
        var places = specs
        if case .peer(let place) = spec.thinArbiter { places.append(place) }
        try checkOverlaps(places)
        if spec.thinArbiter != nil, layout != .replicate(copies: 2, arbiter: false) {
            throw .badThinArbiter
        }
        let hasArbiter: Bool
        if case .replicate(_, let arbiter) = layout {
            hasArbiter = arbiter
        } else {
            hasArbiter = false
        }
        let size = layout.bricksCount
        // As with glusterd, each set leaves a number for the thin arbiter.
        let numbersPerSet = size + (spec.thinArbiter == nil ? 0 : 1)
        let bricks = specs.enumerated().map { position, spec in
            Brick(
                id: BrickID(using: &generator), peer: spec.peer, path: spec.path,
                index: position / size * numbersPerSet + position % size,
                isArbiter: hasArbiter && position % size == size - 1)
        }
        let arbiter = spec.thinArbiter.map { spec -> GlusterModel.ThinArbiter in
            switch spec {
            case .elsewhere(let host, let path): return .elsewhere(host: host, path: path)
            case .peer(let place):
                return .brick(
                    Brick(
                        id: BrickID(using: &generator), peer: place.peer, path: place.path,
                        index: specs.count / size * numbersPerSet - 1))
            }
        }
        let topology = Topology(layout: layout, bricks: bricks, thinArbiter: arbiter)
        if !spec.force { try checkHosts(topology) }
        return topology
    }

    private static func checkNumbers(_ spec: VolumeSpec.Subvolume) throws(PlacementError) {
        for number in spec.numbers where !(0...numberMax).contains(number) {
            throw .badNumber(number)
        }
    }

    public static func layout(
        of spec: VolumeSpec.Subvolume
    ) throws(PlacementError) -> SubvolumeLayout {
        try checkNumbers(spec)
        switch spec.type.lowercased() {
        case "distribute", "": return .distribute
        case "replicate":
            let arbiters = spec.arbiters ?? 0
            let copies = spec.copies ?? (spec.bricks.count - arbiters)
            guard (2...SubvolumeLayout.copiesMax).contains(copies) else {
                throw .badReplica(copies)
            }
            guard arbiters == 0 || (arbiters == 1 && copies == 2) else {
                throw .badArbiter(arbiters, copies: copies)
            }
            return .replicate(copies: copies, arbiter: arbiters == 1)
        case "disperse": return try disperse(spec)
        default: throw .unknownType(spec.type)
        }
    }

    private static func disperse(
        _ spec: VolumeSpec.Subvolume
    ) throws(PlacementError) -> SubvolumeLayout {
        let bricks: Int
        if let count = spec.disperse, count > 0 {
            bricks = count
        } else if let data = spec.disperseData, let redundancy = spec.redundancy {
            bricks = data + redundancy
        } else {
            bricks = spec.bricks.count
        }
        let redundancy: Int
        if let given = spec.redundancy, given > 0 {
            redundancy = given
        } else if let data = spec.disperseData, data > 0 {
            redundancy = bricks - data
        } else {
            redundancy = SubvolumeLayout.bestRedundancy(ofDisperse: bricks)
        }
        guard SubvolumeLayout.redundancies(ofDisperse: bricks)?.contains(redundancy) == true,
            spec.disperseData.map({ $0 == 0 || $0 + redundancy == bricks }) ?? true
        else { throw .badDisperse(bricks: bricks, redundancy: redundancy) }
        return .disperse(bricks: bricks, redundancy: redundancy)
    }

    static func checkOverlaps(
        _ bricks: [VolumeSpec.RequestedBrick]
    ) throws(PlacementError) {
        for own in Dictionary(grouping: bricks, by: \.peer).values {
            // In sorted order, a path's descendants follow it directly.
            let paths = own.map(\.path).sorted { $0.description + "/" < $1.description + "/" }
            for (one, other) in zip(paths, paths.dropFirst()) where one.contains(other) {
                throw .overlap(one, other)
            }
            // GlusterFS names volfiles and logs by the path with dashes for slashes.
            for same in Dictionary(grouping: own.map(\.path), by: \.dashed).values
            where same.count > 1 {
                throw .sameName(same[0], same[1])
            }
        }
    }

    /// Checks that no set from index `first` on has two bricks on one node.
    static func checkHosts(
        _ topology: Topology, from first: Int = 0
    ) throws(PlacementError) {
        guard topology.layout != .distribute else { return }
        for (number, subvolume) in topology.subvolumes.enumerated().dropFirst(first) {
            var seen: Set<PeerID> = []
            for brick in subvolume where !seen.insert(brick.peer).inserted {
                throw .sameHost(brick.peer, subvolume: number)
            }
        }
        if let place = topology.thinArbiter?.brick,
            topology.bricks.contains(where: { $0.peer == place.peer })
        {
            throw .thinArbiterWithBricks
        }
    }
}

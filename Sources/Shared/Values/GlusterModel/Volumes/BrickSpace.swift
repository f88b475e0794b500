/// The storage that gd2 provisioned for a brick. It is deleted with the brick, including its files.
public struct BrickSpace: Hashable, Sendable, Codable {
    /// The disk or directory on the brick's node.
    public var device: String
    /// The name of the provisioner, such as `lvm`.
    public var provisioner: String
    /// The amount of file data that the brick must hold.
    public var bytes: UInt64
    /// The multiple of its size that is reserved for the brick and its snapshots. Defaults to 1.
    public var reserve: Double?
    /// The tags that the brick's device must have, including after a move.
    public var tags: [String]?

    public init(device: String, provisioner: String, bytes: UInt64) {
        self.device = device
        self.provisioner = provisioner
        self.bytes = bytes
    }

    /// The space that is reserved on the device.
    public var promised: UInt64 { UInt64(min(Double(grossBytes) * max(1, reserve ?? 1), 0x1p60)) }

    /// The size of the brick's disk or quota, including overhead, in whole MiB.
    public var grossBytes: UInt64 {
        let overhead = Self.overhead(of: provisioner)
        let netMiB = (min(bytes, 1 << 60) + (1 << 20) - 1) >> 20
        return ((netMiB * (100 + overhead.percent) + 99) / 100 + overhead.fixedMiB) << 20
    }

    /// Returns the size of the largest brick whose ``grossBytes`` fit into `gross`.
    public static func netBytes(in gross: UInt64, provisioner: String) -> UInt64 {
        let overhead = overhead(of: provisioner)
        let restMiB = max(gross >> 20, overhead.fixedMiB) - overhead.fixedMiB
        return (restMiB * 100 / (100 + overhead.percent)) << 20
    }

    /// Every brick keeps 1% free (`storage.reserve`), and needs room for `.glusterfs` and inodes.
    /// A separate XFS also takes 64 MiB for its log, 32 MiB of reserved blocks, and up to 2% for
    /// its B-trees.
    private static func overhead(of provisioner: String) -> (percent: UInt64, fixedMiB: UInt64) {
        ["lvm", "loop"].contains(provisioner) ? (4, 104) : (2, 8)
    }
}

extension Volume {
    /// Returns the brick's space. A clone's brick whose snapshot data was missing is stopped and
    /// has no storage, so the space of a data brick in its set is the model for its replacement.
    public func modelSpace(for brick: Brick) -> BrickSpace? {
        guard brick.space == nil, head.resetting?.contains(brick.index) == true else {
            return brick.space
        }
        let set = topology.subvolumes.first { $0.contains(brick) }
        return set?.first { !$0.isArbiter && $0.space != nil }?.space
    }
}

extension SubvolumeLayout {
    /// The usable capacity of a set, as a multiple of its brick size.
    public var sizeFactor: UInt64 {
        if case .disperse(let bricks, let redundancy) = self {
            UInt64(bricks - redundancy)
        } else {
            1
        }
    }
}

extension Topology {
    /// The usable capacity of the sets that have a ``BrickSpace``, or nil if none has one.
    public var capacity: UInt64? {
        guard bricks.contains(where: { $0.space != nil }) else { return nil }
        return subvolumes.reduce(0) { sum, set in
            let sizes = set.filter { !$0.isArbiter }.compactMap(\.space?.bytes)
            return sum + (sizes.min() ?? 0) * layout.sizeFactor
        }
    }

    /// The topology without its ``BrickSpace`` values.
    public var withoutSpaces: Topology {
        var topology = self
        for place in bricks.indices { topology.bricks[place].space = nil }
        return topology
    }
}

/// The storage that gd2 made for a brick. It goes with the brick, and so do the files on it.
public struct BrickSpace: Hashable, Sendable, Codable {
    /// The disk or folder on the brick's node.
    public var device: String
    /// What makes it: `lvm`.
    public var provisioner: String
    public var bytes: UInt64
    /// So many times its size is kept free for it and its snapshots; nil: once.
    public var reserve: Double?
    /// What its device has to be tagged with, also after a move.
    public var tags: [String]?

    public init(device: String, provisioner: String, bytes: UInt64) {
        self.device = device
        self.provisioner = provisioner
        self.bytes = bytes
    }

    /// What it takes of its device.
    public var promised: UInt64 { UInt64(min(Double(bytes) * max(1, reserve ?? 1), 0x1p60)) }
}

extension SubvolumeLayout {
    /// A set holds so many times the size of one of its bricks.
    public var sizeFactor: UInt64 {
        if case .disperse(let bricks, let redundancy) = self {
            UInt64(bricks - redundancy)
        } else {
            1
        }
    }
}

extension Topology {
    /// What the sets with a ``BrickSpace`` hold; nil if there is none.
    public var capacity: UInt64? {
        guard bricks.contains(where: { $0.space != nil }) else { return nil }
        return subvolumes.reduce(0) { sum, set in
            let sizes = set.filter { !$0.isArbiter }.compactMap(\.space?.bytes)
            return sum + (sizes.min() ?? 0) * layout.sizeFactor
        }
    }

    /// The same bricks, whatever their sizes.
    public var withoutSpaces: Topology {
        var topology = self
        for place in bricks.indices { topology.bricks[place].space = nil }
        return topology
    }
}

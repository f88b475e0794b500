/// The storage that gd2 provisioned for a brick. It is deleted with the brick, including its files.
public struct BrickSpace: Hashable, Sendable, Codable {
    /// The disk or directory on the brick's node.
    public var device: String
    /// The name of the provisioner, such as `lvm`.
    public var provisioner: String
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
    public var promised: UInt64 { UInt64(min(Double(bytes) * max(1, reserve ?? 1), 0x1p60)) }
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

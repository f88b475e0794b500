import FeatureModel
import GD2Error
import GlusterModel
import Transaction

/// That bricks are to move. It is stored under its device's key, or under ``balanceKey``.
struct MoveOrder: Hashable, Sendable, Codable {
    static let shelf = DeviceShelf<MoveOrder>(name: "device-orders")
    /// Why the last tries failed, by the ids of the bricks.
    static let obstacles = DeviceShelf<String>(name: "device-obstacles")
    static let balanceKey = "balance"

    /// The path of the device of the same node that gets them.
    var successor: String?
    /// Nodes that are down, and that no client can reach.
    var fence: [String]?
}

/// The moves that orders come to. A move replaces a brick, and the others of its set fill the new
/// one. In a distribute volume the new brick is added first, and the old one is then emptied.
struct MovePlan: Sendable {
    struct Move: Sendable {
        var volume: Volume
        var brick: Brick
        var from: DeviceInventory.Entry
        /// Nil: `obstacle` says why.
        var to: DeviceInventory.Entry?
        var obstacle: String?
        /// Whether only `to` will do.
        var isFixed = false
        var fence: [String]?

        /// Whether its new brick is there, and waits for files.
        var hasBegun: Bool { volume.successor(of: brick) != nil }
    }

    /// To even out less, no brick moves.
    private static let gapMin = 0.1
    /// Of one plan; the next has more.
    private static let balancingMovesMax = 100

    private(set) var moves: [Move] = []
    /// Moves that have only their old brick left to delete. Until then the device is in use, and
    /// the volume is locked.
    private(set) var ending: [(old: DepartedBrick, from: DeviceInventory.Entry)] = []
    private var inventory: DeviceInventory

    init(_ orders: [String: MoveOrder], _ inventory: DeviceInventory) {
        self.inventory = inventory
        for key in orders.keys where inventory.entries[key]?.device.state == .enabled {
            self.inventory.entries[key]?.device.state = .disabled
        }
        for entry in inventory.sorted {
            let order = orders[entry.device.key]
            guard order != nil || orders[MoveOrder.balanceKey] != nil else { continue }
            ending += entry.departed.map { ($0, entry) }
            for (name, brick) in entry.bricks {
                guard var move = move(brick, of: name, from: entry), order != nil || move.hasBegun
                else { continue }
                (move.isFixed, move.fence) = (order?.successor != nil, order?.fence)
                if move.obstacle == nil, let next = move.volume.successor(of: brick) {
                    move.to = next.deviceKey.flatMap { inventory.entries[$0] }
                } else if move.obstacle == nil, let placer = place(&move, on: order?.successor) {
                    self.inventory = placer.inventory
                }
                moves.append(move)
            }
        }
        guard orders[MoveOrder.balanceKey] != nil, moves.isEmpty else { return }
        while moves.count < Self.balancingMovesMax, let move = balancingMove() {
            moves.append(move)
        }
    }

    /// The key of the device that each unfinished move is to leave.
    var sources: [String] { moves.map(\.from.device.key) + ending.map(\.from.device.key) }

    private func move(_ brick: Brick, of name: VolumeName, from entry: DeviceInventory.Entry)
        -> Move?
    {
        guard let volume = inventory.volumes[name] else { return nil }
        var move = Move(volume: volume, brick: brick, from: entry)
        if volume.topology.layout == .distribute, entry.device.state == .failed {
            move.obstacle =
                "it has the only copy of its files; to give them up: glustercli volume "
                + "remove-brick \(name) \(entry.node):\(brick.path) force"
        } else if volume.head.state != .started {
            move.obstacle = "files move only in a started volume: glustercli volume start \(name)"
        }
        return move
    }

    /// The placer that has found a device.
    private func place(_ move: inout Move, on device: String? = nil) -> DevicePlacer? {
        var placer = DevicePlacer(inventory)
        if let space = move.brick.space { placer.filter.follow(space) }
        if let device { (placer.filter.device, placer.filter.peers) = (device, [move.brick.peer]) }
        guard let key = placer.replace(move.brick, in: move.volume)?.deviceKey else {
            move.obstacle = placer.failure("no device can take it").message
            return nil
        }
        move.to = placer.inventory.entries[key]
        return placer
    }

    /// From the fullest device that can give a brick to one that is then still emptier than this
    /// one was. So no brick ever moves back.
    private mutating func balancingMove() -> Move? {
        let enabled = inventory.sorted.filter { $0.device.state == .enabled }
        let lowest = enabled.map { $0.share() }.min() ?? 0
        for entry in enabled.sorted(by: { $0.share() > $1.share() })
        where entry.share() - lowest > Self.gapMin {
            let largest = entry.bricks.sorted {
                $0.brick.space?.bytes ?? 0 > $1.brick.space?.bytes ?? 0
            }
            for (name, brick) in largest {
                guard var move = move(brick, of: name, from: entry), move.obstacle == nil,
                    let placer = place(&move), let to = move.to,
                    to.share() <= entry.share() - Self.gapMin
                else { continue }
                inventory = placer.inventory
                move.isFixed = true
                return move
            }
        }
        return nil
    }
}

extension Brick {
    /// The id of the brick that is added to take its place, so no record has to link the two.
    var successorID: BrickID { BrickID(high: id.high, low: id.low &+ 1) }
}

extension Volume {
    func successor(of brick: Brick) -> Brick? {
        guard topology.layout == .distribute else { return nil }
        return topology.bricks.first { $0.id == brick.successorID }
    }
}

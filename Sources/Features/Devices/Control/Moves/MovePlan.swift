import Feature
import FeatureModel
import GD2Error
import GlusterModel
import Transaction

/// A request to move bricks, stored under its device's key or under ``balanceKey``.
struct MoveOrder: Hashable, Sendable, Codable {
    /// gd2-store's `PeerRemoval` relies on this name.
    static let table = DeviceTable<MoveOrder>(name: "device-orders")
    /// The error from the last attempt of each move, by brick ID.
    static let blockers = DeviceTable<String>(name: "device-obstacles")
    static let balanceKey = "balance"

    /// The path of the target device on the same node.
    var successor: String?
    /// The nodes to fence. They must be down and unreachable for all clients.
    var fence: [String]?
}

/// The moves that the orders require. A move replaces a brick, and the new brick heals from the
/// rest of its set. In a distribute volume, the new brick is added first and the old brick is then
/// drained.
struct MovePlan: Sendable {
    struct Move: Sendable {
        var volume: Volume
        var brick: Brick
        var from: DeviceInventory.Entry
        /// Nil if the brick cannot move. `blocker` has the reason.
        var to: DeviceInventory.Entry?
        /// The brick to create on `to`. Nil if the move has begun.
        var planned: Brick?
        var blocker: String?
        /// Whether `to` is the only acceptable target.
        var isFixed = false
        /// Whether the plan chose this brick to even out the devices.
        var isBalancing = false
        var fence: [String]?

        /// Whether the new brick has been added and is waiting for files.
        var hasBegun: Bool { volume.successor(of: brick) != nil }
    }

    /// The minimum difference in allocation that justifies a move.
    private static let gapMin = 0.1
    /// The limit per plan. The next plan continues with the remaining moves.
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
                if move.blocker == nil, let next = move.volume.successor(of: brick) {
                    move.to = next.deviceKey.flatMap { inventory.entries[$0] }
                } else if move.blocker == nil, let placer = place(&move, on: order?.successor) {
                    self.inventory = placer.inventory
                }
                moves.append(move)
            }
        }
        guard orders[MoveOrder.balanceKey] != nil, moves.isEmpty else { return }
        while moves.count < Self.balancingMovesMax,
            let move = balancingMove(sparesTrash: true) ?? balancingMove(sparesTrash: false)
        {
            moves.append(move)
        }
    }

    /// The key of the source device of each unfinished move.
    var sources: [String] { moves.map(\.from.device.key) + ending.map(\.from.device.key) }

    /// Queries the target nodes of `moves`, and plans again with their usage and their trash.
    static func survey(
        _ moves: [Move], of orders: [String: MoveOrder], _ inventory: DeviceInventory,
        _ core: any VolumeCore
    ) async -> (moves: [Move], inventory: DeviceInventory) {
        let ids = Set(moves.map(\.brick.id))
        var (surveyed, expected) = (inventory, moves)
        var queried: Set<PeerID> = []
        for round in 1...SpacePlanning.roundsMax {
            let targets: [PeerID] = expected.compactMap { $0.planned?.peer }
            let peers = Set(targets).subtracting(queried)
            if peers.isEmpty { break }
            await surveyed.survey(peers, core)
            queried.formUnion(peers)
            if round == SpacePlanning.roundsMax { break }
            if moves.allSatisfy(\.isFixed), !surveyed.hasTrash { break }
            let next = MovePlan(orders, surveyed).moves.filter {
                $0.isBalancing || ids.contains($0.brick.id)
            }
            // A move without a usable target is accepted, and waits for one.
            if next.isEmpty || next.contains(where: { $0.to == nil }) { break }
            expected = next
        }
        return (expected, surveyed)
    }

    private func move(_ brick: Brick, of name: VolumeName, from entry: DeviceInventory.Entry)
        -> Move?
    {
        guard let volume = inventory.volumes[name] else { return nil }
        var move = Move(volume: volume, brick: brick, from: entry)
        if volume.topology.layout == .distribute, entry.device.state == .failed {
            move.blocker =
                "the device is marked as failed, and this brick has the only copy of its files; "
                + "to discard the files, run glustercli volume remove-brick \(name) "
                + "\(entry.node):\(brick.path) force"
        } else if volume.head.state != .started {
            move.blocker = "the volume is not started; run glustercli volume start \(name)"
        }
        return move
    }

    /// Returns the updated placer, or nil if no device was found.
    private func place(_ move: inout Move, on device: String? = nil, sparesTrash: Bool = true)
        -> DevicePlacer?
    {
        var placer = DevicePlacer(inventory)
        placer.sparesTrash = sparesTrash
        if let space = move.brick.space { placer.filter.follow(space) }
        if let device { (placer.filter.device, placer.filter.peers) = (device, [move.brick.peer]) }
        guard let new = placer.replace(move.brick, in: move.volume), let key = new.deviceKey else {
            move.blocker = placer.failure("no suitable target device").message
            return nil
        }
        move.to = placer.inventory.entries[key]
        move.planned = new
        return placer
    }

    /// Picks a move from the fullest possible device to a device that remains emptier than the
    /// source was. This ensures that no brick ever moves back.
    private mutating func balancingMove(sparesTrash: Bool) -> Move? {
        guard !sparesTrash || inventory.hasTrash else { return nil }
        let enabled = inventory.sorted.filter { $0.device.state == .enabled }
        let lowest = enabled.map { $0.share() }.min() ?? 0
        for entry in enabled.sorted(by: { $0.share() > $1.share() })
        where entry.share() - lowest > Self.gapMin {
            let largest = entry.bricks.sorted {
                $0.brick.space?.bytes ?? 0 > $1.brick.space?.bytes ?? 0
            }
            for (name, brick) in largest {
                guard var move = move(brick, of: name, from: entry), move.blocker == nil,
                    let placer = place(&move, sparesTrash: sparesTrash), let to = move.to,
                    to.share() <= entry.share() - Self.gapMin
                else { continue }
                inventory = placer.inventory
                (move.isFixed, move.isBalancing) = (true, true)
                return move
            }
        }
        return nil
    }
}

extension Brick {
    /// The ID of the brick that replaces this brick. It is derived, so no record needs to link the
    /// two.
    var successorID: BrickID { BrickID(high: id.high, low: id.low &+ 1) }
}

extension Volume {
    func successor(of brick: Brick) -> Brick? {
        guard topology.layout == .distribute else { return nil }
        return topology.bricks.first { $0.id == brick.successorID }
    }
}

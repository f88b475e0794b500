import Feature
import FeatureModel
import GD2Error
import GlusterModel
import RESTAPI

/// Runs the requested brick moves. It is stateless, so any node can continue the work. A brick
/// cannot be replaced until the rest of its set has all its files, so each set has only one move at
/// a time.
struct BrickMover: Sendable {
    var reconciler: ControlReconciler {
        .periodic("brick-moves", summary: "Moves bricks between devices.", deadline: .seconds(600))
        {
            try await self.run(on: $0, $1)
        }
    }

    /// The number of nodes that run moves, chosen from those with bricks on devices. The volume
    /// locks prevent conflicts between them.
    private static let nodes = 3
    /// The limit for one run.
    private static let movesMax = 4
    private static let triesMax = 32

    func run(on node: PeerID, _ core: any VolumeCore) async throws(GD2Error) {
        var peers: Set<PeerID> = []
        for volume in try await core.volumes() {
            for brick in volume.topology.bricks where brick.space != nil {
                peers.insert(brick.peer)
            }
        }
        guard peers.contains(node), try await core.workers(Self.nodes, among: peers).contains(node)
        else { return }
        // Bricks on devices imply an open feature gate, so an idle run needs one store request.
        guard try await !core.settings(MoveOrder.table.name).isEmpty else { return }
        let orders = try await MoveOrder.table.current(core)
        guard !orders.isEmpty else { return }
        let inventory = try await DeviceInventory(core)
        let plan = MovePlan(orders, inventory)
        let blockers = try await MoveOrder.blockers.all(core)
        if !Self.finished(orders, plan).isEmpty { try await Self.forgetFinished(core) }
        var wanted = plan.moves
        // For an evacuation, `SpacePlanning` chooses targets that can keep their trash.
        if wanted.contains(where: \.isBalancing) {
            wanted = await MovePlan.survey(wanted, of: orders, inventory, core).moves
        }
        let waiting = Set(wanted.map { "\($0.brick.id)" })
        for id in blockers.keys where !waiting.contains(id) {
            try await MoveOrder.blockers.set(id, nil, core)
        }
        var moved: Set<VolumeID> = []
        let busy = Set(
            plan.moves.filter { $0.volume.leaving == [$0.brick.index] }.map(\.volume.id))
        // Shuffle, or moves that keep failing would starve the rest.
        let moves = wanted.filter { $0.to != nil }.shuffled().prefix(Self.triesMax)
        for move in moves where moved.count < Self.movesMax && !moved.contains(move.volume.id) {
            // A later move in a plan can refer to a brick that an earlier move has not created yet.
            guard inventory.volumes[move.volume.name]?.topology.bricks.contains(move.brick) == true
            else { continue }
            // GlusterFS can run only one drain per volume at a time.
            if busy.contains(move.volume.id), move.volume.leaving != [move.brick.index] { continue }
            do throws(GD2Error) {
                try await Self.advance(move, core)
                moved.insert(move.volume.id)
                // Clear any old error: a distribute brick remains for a while, and another node may
                // have lost the race to move it.
                if blockers["\(move.brick.id)"] != nil {
                    try await MoveOrder.blockers.set("\(move.brick.id)", nil, core)
                }
            } catch {
                guard error.code != .notFound, blockers["\(move.brick.id)"] != error.message else {
                    continue
                }
                try await MoveOrder.blockers.set("\(move.brick.id)", error.message, core)
            }
        }
    }

    private static func advance(_ move: MovePlan.Move, _ core: any VolumeCore)
        async throws(GD2Error)
    {
        let call = RouteCall(caller: Device.feature, parameters: [:])
        guard move.volume.topology.layout == .distribute else {
            return try await core.replaceBrick(request(move), of: move.volume, for: call)
        }
        if !move.hasBegun { try await core.addSuccessor(request(move), to: move.volume, for: call) }
        try await core.retire(move.brick, of: core.volume("\(move.volume.id)"), for: call)
    }

    /// Removes the orders that have no moves left.
    private static func forgetFinished(_ core: any VolumeCore) async throws(GD2Error) {
        try await core.changingDevices {
            let orders = try await MoveOrder.table.current(core)
            let plan = MovePlan(orders, try await DeviceInventory(core))
            for key in finished(orders, plan) { try await MoveOrder.table.set(key, nil, core) }
        }
    }

    private static func finished(_ orders: [String: MoveOrder], _ plan: MovePlan) -> [String] {
        let busy = Set(plan.sources)
        return orders.keys.filter { $0 == MoveOrder.balanceKey ? busy.isEmpty : !busy.contains($0) }
    }

    static func request(_ move: MovePlan.Move) -> ReplaceBrickReq {
        var request = ReplaceBrickReq(
            oldPeer: "\(move.brick.peer)", oldPath: "\(move.brick.path)", newPeer: nil, newPath: nil
        )
        if move.isFixed, let device = move.to?.device {
            (request.newPeer, request.newDevice) = ("\(device.peer)", device.path)
        }
        // A failed disk cannot be checked for changes that are missing from the other replicas.
        request.failed = move.from.device.state == .failed
        // A request may fence only nodes that have bricks of its volume.
        let nodes = Set(move.volume.topology.allBricks.map(\.peer.description))
        request.fence = move.fence?.filter(nodes.contains)
        return request
    }
}

import BrickAPI
import Feature
import GD2Error
import GlusterModel
import Placement
import RESTAPI
import StoreAPI
import StoreMirror
import StoreSchema
import Transaction

/// Fewer bricks for a volume.
extension VolumeChanges {
    /// Runs all admissions, and returns the losses that the request has accepted.
    typealias RemovalCheck = @Sendable (BrickRemoval) async throws -> [String]

    func shrink(
        _ name: String, _ request: VolShrinkReq, _ nodes: NodeBricks, _ check: RemovalCheck,
        _ asked: ChangeRequest
    ) async throws -> Changed {
        try await make(shrinking(name, request, nodes, check).change, asked)
    }

    private func shrinking(
        _ name: String, _ request: VolShrinkReq, _ nodes: NodeBricks, _ check: RemovalCheck
    ) async throws -> (reduction: Reduction, change: TopologyChange) {
        let state = try await fresh()
        let request = await request.named(by: local.names, state)
        let volume = try volume(name, in: state)
        let refusal = "volume \(volume.name) keeps its bricks"
        let bricks = try request.bricks.map {
            try Self.brick($0.peerid, $0.path, of: volume, state)
        }
        let reduction: Reduction
        do {
            reduction = try Reduction(of: volume.topology, without: bricks, size: request.replica)
        } catch { throw GD2Error(.invalid, "\(refusal): \(error)") }
        if Set(bricks.map(\.index)) != volume.leaving {
            try Self.checkNotLeaving(volume, state, or: refusal)
        }
        if reduction.hasFewerCopies, volume.head.state == .started {
            try await checkCopies(reduction, volume, nodes, state, or: refusal)
        }
        let losses = try await check(
            BrickRemoval(
                reduction.hasFewerCopies ? .fewerCopies : .wholeSets, of: bricks, from: volume,
                accepting: .init(discardsData: request.discardData, isFailed: request.force)))
        try await gates.require(.replaceBrick)
        let fencing = try await fencing(of: volume, request.fence, state, or: refusal)
        var changed = try Self.next(volume, reduction.topology)
        changed.head.nextIndex = volume.nextIndex
        changed.head.tasks = volume.head.tasks?.filter { $0.value.leaving == nil }
        let byPeer = Dictionary(grouping: bricks, by: \.peer)
        let count = bricks.count
        let change = TopologyChange(
            volume: volume, changed: changed, operation: .removeBrick,
            steps: byPeer.keys.sorted().map { peer in
                Step(
                    name: .removeBricks, peer: peer,
                    arguments: BrickArguments(
                        volume: volume.id, name: volume.name, bricks: byPeer[peer] ?? [],
                        flags: BrickFlags()))
            },
            fencing: fencing, state: state,
            outcome: "volume \(volume.name) has \(count) fewer \(count == 1 ? "brick" : "bricks")",
            losses: losses)
        return (reduction, change)
    }

    /// A copy that stays must be there: nobody could say otherwise that it has all files.
    private func checkCopies(
        _ reduction: Reduction, _ volume: Volume, _ nodes: NodeBricks, _ state: ClusterState,
        or refusal: String
    ) async throws {
        let states = await nodes.states(of: volume, state)
        for (number, set) in reduction.topology.subvolumes.enumerated() {
            let missing = set.filter { !states.isOnline($0) }
            guard let brick = missing.first else { continue }
            throw GD2Error(
                .conflict,
                "\(refusal): \(Self.place(brick, state)), which set \(number + 1) would keep, is "
                    + "not online: start it first (glustercli volume status \(volume.name))")
        }
    }

    static func checkNotLeaving(
        _ volume: Volume, _ state: ClusterState, or refusal: String
    ) throws {
        let leaving = volume.topology.bricks.filter { volume.leaving.contains($0.index) }
        guard !leaving.isEmpty else { return }
        let places = leaving.map { place($0, state) }.joined(separator: ", ")
        throw GD2Error(
            .conflict,
            "\(refusal): \(places) \(leaving.count == 1 ? "is" : "are") being removed: "
                + "commit or stop that first "
                + "(glustercli volume remove-brick \(volume.name) status)")
    }

    /// A brick that the volume has.
    static func brick(
        _ host: String, _ path: String, of volume: Volume, _ state: ClusterState
    ) throws -> Brick {
        let peer = state.peer(named: host)
        let wanted = try? BrickPath(validating: path)
        let found = volume.topology.bricks.first { $0.peer == peer?.id && $0.path == wanted }
        if let found { return found }
        let bricks = volume.topology.bricks.map { place($0, state) }.joined(separator: ", ")
        throw GD2Error(
            .notFound,
            "\(peer?.name ?? host):\(path) is not a brick of volume \(volume.name); its bricks "
                + "are \(bricks)")
    }

    // MARK: Dry run

    func planShrink(
        _ name: String, _ request: VolShrinkReq, _ nodes: NodeBricks, _ check: RemovalCheck
    ) async throws -> DryRunInfo {
        let (reduction, plan) = try await shrinking(name, request, nodes, check)
        try await refuseLocked(plan.volume.name)
        let changes = reduction.removed.map { brick in
            let place = Self.place(brick, plan.state)
            return PendingChange(
                .release, "brick/\(place)",
                "\(place) would no longer be a brick of \(plan.volume.name); "
                    + Self.fate(of: brick)
            )
        }
        return DryRunInfo(changes: changes + plan.fences + plan.lostData, notes: plan.notes)
    }
}

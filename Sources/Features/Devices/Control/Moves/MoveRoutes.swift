import Feature
import FeatureAPI
import FeatureModel
import GD2Error
import GlusterModel
import RESTAPI
import Transaction

/// The routes for evacuating and balancing devices. ``BrickMover`` runs the moves.
enum MoveRoutes {
    static let all: [FeatureRoute] = [
        API.deviceMoveList.read { _, core in try await list(core) },
        DiskReplacement.route,
        API.deviceMoveStart.change(plan: planStart) { request, call, core in
            guard request.adding == nil else {
                throw GD2Error(.invalid, "the adding field is allowed only in a dry run")
            }
            let start = try await Start(request, core)
            // A dependent may refuse the moves.
            _ = try await start.losses(core)
            var isNew = false
            try await core.changingDevices { isNew = try await start.store(core) }
            // A repeated command already has a job.
            guard let first = start.moves.first, isNew else { return }
            try await core.follow(
                .moves, start.orders.keys.joined(separator: "\n"),
                object: request.peer == nil ? "cluster" : "peer/\(first.from.node)",
                parts: start.moves.count, for: call)
        },
        API.deviceMoveStop.change(plan: planStop) { _, core in
            try await core.changingDevices {
                for key in try await MoveOrder.table.all(core).keys {
                    try await MoveOrder.table.set(key, nil, core)
                }
            }
        },
    ]

    private static func list(_ core: any VolumeCore) async throws(GD2Error) -> [DeviceMove] {
        let orders = try await MoveOrder.table.current(core)
        let inventory = try await DeviceInventory(core)
        let plan = MovePlan(orders, inventory)
        let blockers = try await MoveOrder.blockers.all(core)
        var moves: [DeviceMove] = plan.moves.map { shape($0, blockers["\($0.brick.id)"]) }
        for (old, from) in plan.ending {
            moves.append(
                DeviceMove(
                    volume: "\(old.volume)", size: old.brick.space?.bytes ?? 0, from: from.name,
                    to: nil, obstacle: old.blocker))
        }
        var restored: [String: MoveOrder] = [:]
        for key in try await core.restoredSettings(MoveOrder.table.name) {
            restored[key] = MoveOrder()
        }
        let active = Set(plan.moves.map(\.brick.id))
        for move in MovePlan(restored, inventory).moves where !active.contains(move.brick.id) {
            var shown = shape(move)
            shown.stopped = true
            if !move.hasBegun { shown.to = nil }
            shown.obstacle =
                "stopped because the store (etcd) was restored, recovered or moved; "
                + "repeat the command, or run glustercli device moves --stop"
            moves.append(shown)
        }
        return moves
    }

    private static func shape(_ move: MovePlan.Move, _ failure: String? = nil) -> DeviceMove {
        DeviceMove(
            volume: "\(move.volume.name)", size: move.brick.space?.bytes ?? 0, from: move.from.name,
            to: move.to?.name, obstacle: move.blocker ?? failure)
    }

    /// The orders for a request. The initializer throws unless all affected bricks can move.
    struct Start {
        private(set) var inventory: DeviceInventory
        let isFailed: Bool
        private(set) var orders: [String: MoveOrder] = [:]
        private(set) var moves: [MovePlan.Move] = []

        init(_ request: DeviceMoveReq, _ core: any VolumeCore) async throws(GD2Error) {
            let isBalance = request.balance == true
            guard isBalance == (request.peer == nil), request.peer != nil || request.device == nil,
                request.device != nil || request.to == nil
            else {
                throw GD2Error(
                    .invalid,
                    "invalid move request: set either the \"balance\" or the \"peer\" field; "
                        + "\"device\" requires \"peer\", and \"to\" requires \"device\""
                )
            }
            isFailed = request.failed == true
            inventory = try await DeviceInventory(core)
            if let name = request.peer {
                if let addition = request.adding {
                    let call = RouteCall(caller: Device.feature, parameters: ["peer": name])
                    var new = try await DeviceRoutes.setUp(addition, isPlan: true, call, core).entry
                    new.device = new.device.afterFormatting
                    inventory.entries[new.device.key] = new
                }
                var fence: [String] = []
                for name in request.fence ?? [] { fence.append("\(try await core.peer(name).id)") }
                orders = try Self.orders(request, await core.peer(name), inventory)
                for key in orders.keys where !fence.isEmpty { orders[key]?.fence = fence }
                for key in orders.keys where isFailed {
                    inventory.entries[key]?.device.state = .failed
                }
                let entries = inventory.entries.filter { [orders] in orders[$0.key] != nil }.values
                let former = await FormerSurvey(of: Set(entries.map(\.device.peer)), core)
                for entry in entries { try former.requireNoUnowned(on: entry) }
            } else {
                orders = [MoveOrder.balanceKey: MoveOrder()]
            }
            let all = try await MoveOrder.table.current(core).merging(orders) { $1 }
            let own = Set(orders.keys)
            moves = MovePlan(all, inventory).moves.filter {
                isBalance || own.contains($0.from.device.key)
            }
            if let move = moves.first(where: { $0.to == nil }) {
                let advice =
                    "; if a new disk has taken its place, run glustercli device replace "
                    + "\(move.from.node) \(move.from.device.path)"
                let cause: String = (move.blocker ?? "") + (isFailed ? advice : "")
                throw GD2Error(
                    .conflict,
                    "cannot move a brick of volume \(move.volume.name) off \(move.from.name): "
                        + cause)
            }
        }

        /// Needs the devices' lock. Returns false if one of the orders was already active.
        func store(_ core: any VolumeCore) async throws(GD2Error) -> Bool {
            let devices = try await Device.table.all(core)
            let known = try await MoveOrder.table.current(core)
            let restored = try await core.restoredSettings(MoveOrder.table.name)
            for (key, order) in orders {
                if var device = devices[key], isFailed || device.state == .enabled {
                    device.state = isFailed ? .failed : .disabled
                    try await Device.table.set(key, device, core)
                }
                let isNeeded = moves.contains {
                    key == MoveOrder.balanceKey || $0.from.device.key == key
                }
                if isNeeded {
                    try await MoveOrder.table.set(key, order, core)
                } else if restored.contains(key) {
                    // An order from an earlier epoch would fail the new job.
                    try await MoveOrder.table.set(key, nil, core)
                }
            }
            return orders.keys.allSatisfy { known[$0] == nil }
        }

        /// Returns the dependents that do not move with the bricks. They stay on their device, so
        /// their loss is reported when the device is removed.
        func losses(_ core: any VolumeCore) async throws(GD2Error) -> [PendingChange] {
            var found: [PendingChange] = []
            for entry in inventory.sorted where !entry.bricks.isEmpty {
                guard let order = orders[entry.device.key] else { continue }
                let kind: DeviceChangeKind = order.successor == nil ? .remove : .replace
                let effects = try await core.effects(of: .device(entry.use, kind))
                let known = Set(found.map(\.object))
                found += effects.losses.filter { !known.contains($0.object) }
            }
            return found
        }

        /// Returns the moves with their current targets, and what they would delete from the trash.
        func forecast(_ core: any VolumeCore) async throws(GD2Error)
            -> (moves: [MovePlan.Move], trash: TrashForecast)
        {
            let all = try await MoveOrder.table.current(core).merging(orders) { $1 }
            let (expected, surveyed) = await MovePlan.survey(moves, of: all, inventory, core)
            let bricks: [Brick] = expected.compactMap(\.planned)
            return (expected, TrashForecast(bricks, from: [], surveyed, core))
        }

        private static func orders(
            _ request: DeviceMoveReq, _ peer: Peer, _ inventory: DeviceInventory
        )
            throws(GD2Error) -> [String: MoveOrder]
        {
            guard let path = request.device else {
                let own = inventory.entries.filter { $0.value.device.peer == peer.id }
                guard !own.isEmpty else { throw GD2Error(.notFound, "\(peer.name) has no devices") }
                return own.mapValues { _ in MoveOrder() }
            }
            var order = MoveOrder()
            if let to = request.to { order.successor = try inventory.entry(peer, to).device.path }
            return [try inventory.entry(peer, path).device.key: order]
        }
    }

    static func planStart(_ request: DeviceMoveReq, _: RouteCall, _ core: any VolumeCore)
        async throws -> DryRunInfo
    {
        let start = try await Start(request, core)
        let state = start.isFailed ? "marked as failed" : "disabled"
        let disabled = start.inventory.sorted.filter {
            start.orders[$0.device.key] != nil && (start.isFailed || $0.device.state == .enabled)
        }
        let (moves, trash) = try await start.forecast(core)
        var changes: [PendingChange] = moves.map { shape($0) }.map { move in
            PendingChange(
                .set, "volume/\(move.volume)",
                "a \(ByteSize.text(move.size)) brick of volume \(move.volume) would move from "
                    + "\(move.from) to \(move.to ?? "")", from: move.from, to: move.to)
        }
        changes += try await start.losses(core)
        changes += trash.lossesWhenFilled
        let warnings = start.moves.map(\.volume).filter { $0.topology.layout == .distribute }
            .flatMap { migrationWarnings(for: "\($0.name)", options: $0.options) }
        return DryRunInfo(
            changes: disabled.map {
                PendingChange(.set, "device/\($0.name)", "device \($0.name) would be \(state)")
            }
                + changes,
            notes: changes.isEmpty
                ? []
                : ["existing snapshots would remain on the old device"] + Set(warnings).sorted())
    }

    private static func planStop(_: RouteCall, _ core: any VolumeCore) async throws -> DryRunInfo {
        let isBusy = try await !MoveOrder.table.all(core).isEmpty
        return DryRunInfo(
            changes: isBusy
                ? [PendingChange(.stop, "cluster", "pending brick moves would be cancelled")] : [])
    }
}

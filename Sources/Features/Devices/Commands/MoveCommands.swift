import ArgumentParser
import CLIClient
import FeatureAPI
import GD2Error
import RESTAPI

/// Starts brick moves and waits for them. The moves continue if the command exits.
struct Moving {
    private static let pause = Duration.seconds(2)
    private static let caveat =
        "Existing snapshots are not moved and remain on the old device."

    let common: CommonOptions
    var request = DeviceMoveReq()

    init(
        _ common: CommonOptions, node: String? = nil, device: String? = nil, isFailed: Bool = false
    ) {
        self.common = common
        request.failed = isFailed ? true : nil
        (request.peer, request.device, request.balance) = (node, device, node == nil)
    }

    func plan() async throws { try await common.plan(API.deviceMoveStart(body: request)) }

    /// Prints `start`, followed by the plan of the removal.
    func show(_ start: DryRunInfo, thenRemoving named: DeviceArguments) async throws {
        let end = try await preview(removal(of: named))
        try common.show(plan: Self.merged([start, end]))
    }

    /// Lists the losses, then prompts. A move to a device that `isNew` cannot be planned yet.
    func confirm(_ prompt: String, removing named: DeviceArguments? = nil, isNew: Bool = false)
        async throws
    {
        for warning in try await warnings() { writeError("warning: \(warning)") }
        if common.prompts, try await !common.hasSucceeded() {
            var plans: [DryRunInfo] = []
            if !isNew { plans.append(try await preview(API.deviceMoveStart(body: request))) }
            if let named { plans.append(try await preview(removal(of: named))) }
            for loss in Self.merged(plans).losses { writeError(loss.text) }
        }
        try common.confirm("\(prompt) \(Self.caveat)")
    }

    /// Lists a loss once, even if several steps cause it.
    static func merged(_ plans: [DryRunInfo]) -> DryRunInfo {
        var all = DryRunInfo(changes: [])
        for plan in plans {
            let lost = Set(all.losses.map(\.object))
            all.changes += plan.changes.filter { !lost.contains($0.object) }
            all.notes += plan.notes
        }
        return all
    }

    private func removal(of named: DeviceArguments) throws -> APIRequest<Void> {
        try API.deviceDelete(named.node, named.device)
            .query("after", request.to == nil ? "evacuate" : "replace")
    }

    /// An older gd2-rest cannot plan the removal of a device with bricks, and a refused step may
    /// pass after the steps before it.
    private func preview(_ step: APIRequest<Void>) async throws -> DryRunInfo {
        do { return try await common.client.dryRun(step) } catch let error as GD2Error
            where error.code == .conflict || error.code == .invalid
        {
            writeError("warning: the list of losses may be incomplete (\(error.message))")
            return DryRunInfo(changes: [])
        }
    }

    func start(step: String? = nil) async throws {
        try await common.change(API.deviceMoveStart(body: request), step: step)
    }

    /// Waits until the devices are empty or balanced.
    func wait() async throws {
        var reported = ""
        while true {
            let moves = try await left()
            if moves.isEmpty { return }
            let line = DeviceText.progress(moves)
            if line != reported { writeError(line) }
            reported = line
            try await Task.sleep(for: Self.pause)
        }
    }

    /// A stopped rebalance has no active moves either, so only a new plan proves the balance.
    static func requireBalanced(_ plan: DryRunInfo) throws(GD2Error) {
        if plan.changes.isEmpty { return }
        throw GD2Error(
            .conflict,
            "the rebalance was stopped before the devices were balanced; "
                + "see glustercli device moves, then repeat the command")
    }

    /// A dry run cannot provide these, because the target device may not have been added yet.
    private func warnings() async throws -> [String] {
        // Nil means any volume. The device is gone if a finished removal is repeated.
        var names: Set<String>?
        if let node = request.peer,
            let devices = try? await common.client.get(DeviceCommand.list(node, request.device))
        {
            names = Set(devices.flatMap(\.bricks).map(\.volume))
        }
        return try await common.client.volumes()
            .filter { names?.contains($0.name) != false && $0.type == .distribute }
            .flatMap { migrationWarnings(for: $0.name, options: $0.options) }
    }

    private func left() async throws -> [DeviceMove] {
        let moves = try await common.client.get(API.deviceMoveList()).filter { $0.stopped != true }
        guard let node = request.peer else {
            if moves.isEmpty {
                let plan = try await common.client.dryRun(API.deviceMoveStart(body: request))
                try Self.requireBalanced(plan)
            }
            return moves
        }
        let devices = try await common.client.get(DeviceCommand.list(node, request.device))
        let own = moves.filter { move in devices.contains { $0.name == move.from } }
        // The last brick may have moved between the two responses, but bricks never move back.
        guard own.isEmpty, let device = devices.first(where: { !$0.bricks.isEmpty }) else {
            return own
        }
        throw GD2Error(
            .conflict, "the evacuation was stopped before all bricks had moved off \(device.name)")
    }

    /// An older gd2-rest ignores the request's `failed` field. Call this after ``start(step:)``,
    /// so that a refused command changes nothing.
    func markFailed(_ node: String, _ device: String, step: String) async throws {
        var edit = DeviceEditReq()
        edit.state = "failed"
        try await common.change(API.deviceEdit(node, device, body: edit), step: step)
    }

    /// Evacuates the device and removes it.
    func remove(_ named: DeviceArguments) async throws {
        if try await !common.hasSucceeded() {
            try await start(step: "move")
            if request.failed == true {
                try await markFailed(named.node, named.device, step: "mark failed")
            }
            try await wait()
        }
        try await common.change(API.deviceDelete(named.node, named.device))
        try common.printOutcome(
            "device \(named.node):\(named.device) removed; run glustercli doctor to check for "
                + "pending heals"
        )
    }
}

struct FailedOption: ParsableArguments {
    @Flag(help: "Mark the device as failed. Data that exists only on this device will be lost.")
    var failed = false
}

struct DeviceEvacuate: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "evacuate",
        abstract: "Move all bricks off a device, or off all devices of a node.",
        discussion: """
            Example:
              glustercli device evacuate h1 /dev/sdb
              glustercli device evacuate h1 --dry-run
            The devices are disabled, and each brick is replaced with a new brick that heals from \
            the other bricks of its replica or disperse set. In a distribute volume, the files are \
            migrated instead. The moves continue if this command exits; see glustercli device \
            moves. If the node is unreachable, power it off or block all clients from reaching it, \
            then add --fence HOST.
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @OptionGroup var fences: FenceOption
    @OptionGroup var disk: FailedOption
    @Argument(help: "The name, address or ID of the node.", completion: .peers) var node: String
    @Argument(help: "The path of the device (default: all devices of the node).") var device:
        String?
    @Option(help: "The path of a device on the same node that receives the bricks.") var to: String?

    func run() async throws {
        try await running {
            var moving = Moving(common, node: node, device: device, isFailed: disk.failed)
            (moving.request.to, moving.request.fence) = (to, fences.field)
            if change.dryRun { return try await moving.plan() }
            let name = device.map { "\(node):\($0)" } ?? "the devices of \(node)"
            try await moving.confirm("Move all bricks off \(name)?")
            try await moving.start()
            if disk.failed {
                for found in try await common.client.get(DeviceCommand.list(node, device)) {
                    try await moving.markFailed(
                        node, found.device, step: "mark \(found.device) failed")
                }
            }
            try await moving.wait()
            try common.printOutcome(
                "all bricks moved off \(name); run glustercli doctor to check for pending heals")
        }
    }
}

struct DeviceRemove: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "remove", abstract: "Move all bricks off a device and remove it.",
        discussion: """
            Example:
              glustercli device remove h1 /dev/sdb
              glustercli device remove h1 /dev/sdb --failed
            If the command is interrupted, run it again to resume.
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @OptionGroup var named: DeviceArguments
    @OptionGroup var disk: FailedOption

    func run() async throws {
        try await running {
            let moving = Moving(
                common, node: named.node, device: named.device, isFailed: disk.failed)
            if change.dryRun {
                let found = try await common.client.get(API.deviceInfo(named.node, named.device))
                if found.allSatisfy(\.bricks.isEmpty) {
                    return try await common.plan(API.deviceDelete(named.node, named.device))
                }
                let start = try await common.client.dryRun(
                    API.deviceMoveStart(body: moving.request))
                return try await moving.show(start, thenRemoving: named)
            }
            try await moving.confirm(
                "Move all bricks off \(named.node):\(named.device) and remove the device?",
                removing: named)
            try await moving.remove(named)
        }
    }
}

struct DeviceBalance: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "rebalance", abstract: "Move bricks to balance usage across devices.",
        discussion: """
            Example: glustercli device rebalance --dry-run
            Usage is the percentage of a device that is allocated to bricks. A brick is moved only \
            if the destination's usage after the move would be at least 10 percentage points \
            lower than the source's usage before the move.
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions

    func run() async throws {
        try await running {
            let moving = Moving(common)
            if change.dryRun { return try await moving.plan() }
            try await moving.confirm("Move bricks to balance usage across devices?")
            try await moving.start()
            try await moving.wait()
            try common.printOutcome(
                "device rebalance complete; no further moves would improve the balance")
        }
    }
}

struct DeviceMoves: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "moves",
        abstract: "List or stop pending brick moves.",
        discussion: """
            Example:
              glustercli device moves
              glustercli device moves --stop
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Flag(help: "Cancel pending moves. Partly evacuated devices remain disabled.")
    var stop = false

    func run() async throws {
        try await running {
            if stop, try await common.apply(API.deviceMoveStop(), change) == nil { return }
            let moves = try await common.client.get(API.deviceMoveList())
            try render(moves, as: common.output, names: moves.map(\.volume)) {
                DeviceText.table(moves)
            }
        }
    }
}

import Feature
import FoundationEssentials
import GD2Error
import GlusterModel
import Placement
import RESTAPI
import VolumeData

/// Routes that migrate files off bricks before `POST /v1/volumes/{volume}/shrink` removes them.
enum ShrinkRoutes {
    static let all: [FeatureRoute] = [
        API.volumeShrinkStart.change(plan: planStart) { request, call, core in
            try await start(request, call, core)
        },
        API.volumeShrinkStop.change(plan: planStop) { call, core in
            let (volume, task) = try await emptied(call, core)
            try await RebalanceRoutes.stop(task, of: volume, call, core)
        },
        API.volumeShrinkStatus.read { call, core in
            let (volume, task) = try await emptied(call, core)
            return await RebalanceRoutes.status(of: volume, task, core)
        },
    ]

    private static func start(_ request: VolShrinkReq, _ call: RouteCall, _ core: any VolumeCore)
        async throws(GD2Error)
    {
        let (volume, bricks) = try await starting(request, call, core)
        try await RebalanceRoutes.prepareMigration(of: volume, core)
        var task = VolumeTask(
            id: UUID().uuidString.lowercased(), command: RebalanceCommand.removeBrick.rawValue,
            startedMs: Int64(Date().timeIntervalSince1970 * 1_000), for: volume.topology)
        task.leaving = bricks.map(\.index).sorted()
        try await RebalanceRoutes.setTask(task, of: volume, call, core)
    }

    /// Returns true once the brick is empty. If a migration left files behind, starts another
    /// migration and throws the reason.
    static func empty(_ brick: Brick, of volume: Volume, _ call: RouteCall, _ core: any VolumeCore)
        async throws(GD2Error) -> Bool
    {
        var leftovers: GD2Error?
        if volume.leaving == [brick.index], let task = volume.head.tasks?[RebalanceDaemon.kind] {
            let status = await RebalanceRoutes.status(of: volume, task, core)
            guard status.isOver else { return false }
            do throws(GD2Error) {
                try await requireEmpty([brick], of: volume, core)
                return true
            } catch {
                guard error.code == .conflict else { throw error }
                if status.state != RebalanceStatus.stopped { leftovers = error }
            }
        }
        try await start(
            VolShrinkReq(bricks: [BrickReq(peerid: "\(brick.peer)", path: "\(brick.path)")]),
            RouteCall(caller: call.caller, parameters: ["volume": "\(volume.id)"]), core)
        if let leftovers { throw leftovers }
        return false
    }

    // MARK: Preconditions

    private static func emptied(
        _ call: RouteCall, _ core: any VolumeCore
    ) async throws(GD2Error) -> (Volume, VolumeTask) {
        let volume = try await core.volume(call.volume)
        guard let task = volume.head.tasks?[RebalanceDaemon.kind], !task.isStopped,
            task.leaving != nil
        else {
            throw GD2Error(.notFound, "no bricks of volume \(volume.name) are being removed")
        }
        let places = (call.query["bricks"] ?? "").split(separator: ",").map(BrickReq.init(place:))
        guard !places.isEmpty else { return (volume, task) }
        for brick in try await core.bricks(places, of: volume)
        where !volume.leaving.contains(brick.index) {
            throw GD2Error(
                .invalid,
                "brick \(core.name(of: brick)) is not being removed from volume \(volume.name); "
                    + "see glustercli volume remove-brick \(volume.name) status"
            )
        }
        return (volume, task)
    }

    private static func starting(
        _ request: VolShrinkReq, _ call: RouteCall, _ core: any VolumeCore
    ) async throws(GD2Error) -> (Volume, [Brick]) {
        let volume = try await core.volume(call.volume)
        let bricks = try await core.bricks(request.bricks, of: volume)
        let refusal = "cannot remove bricks from volume \(volume.name)"
        let reduction: Reduction
        do {
            reduction = try Reduction(of: volume.topology, without: bricks, size: request.replica)
        } catch { throw GD2Error(.invalid, "\(refusal): \(error)") }
        guard !reduction.hasFewerCopies else {
            throw GD2Error(
                .invalid,
                "\(refusal): reducing the replica count does not migrate any files, so use "
                    + "\"commit\" instead of \"start\" (with the gluster command, use \"force\")"
            )
        }
        try RebalanceRoutes.requireStarted(volume)
        if volume.leaving != Set(bricks.map(\.index)) {
            try RebalanceRoutes.requireNoneLeaves(volume)
        }
        if let task = volume.head.tasks?[RebalanceDaemon.kind], !task.isStopped {
            let status = await RebalanceRoutes.status(of: volume, task, core)
            guard status.state != RebalanceStatus.running else {
                throw GD2Error(
                    .conflict,
                    "\(refusal): a migration is already running; see glustercli volume rebalance "
                        + "\(volume.name) status"
                )
            }
        }
        try await RebalanceRoutes.requireSafeMigration(
            of: volume, leaving: Set(bricks.map(\.index)), core)
        return (volume, bricks)
    }

    /// Throws unless `remove-brick start` has moved every file off these whole sets.
    static func requireEmpty(_ bricks: [Brick], of volume: Volume, _ core: any VolumeCore)
        async throws(GD2Error)
    {
        let start = "glustercli volume remove-brick \(volume.name) BRICKS start"
        let task = volume.head.tasks?[RebalanceDaemon.kind].flatMap { $0.isStopped ? nil : $0 }
        guard let task, task.leaving != nil else {
            throw GD2Error(
                .conflict,
                "cannot remove bricks from volume \(volume.name): their files have not been "
                    + "migrated; migrate them first (\(start)), or use \"force\" to remove the "
                    + "bricks and lose the files"
            )
        }
        let status = await RebalanceRoutes.status(of: volume, task, core)
        if status.state == RebalanceStatus.failed {
            let causes = status.nodes.compactMap { node in
                node.message.map { "\(node.name): \($0)" }
            }
            throw GD2Error(
                .conflict,
                "cannot remove bricks from volume \(volume.name) because the migration failed: "
                    + causes.joined(separator: "; ")
            )
        }
        guard status.state != RebalanceStatus.stopped else {
            throw GD2Error(
                .conflict,
                "cannot remove bricks from volume \(volume.name): the migration was stopped; run "
                    + "it again (\(start))")
        }
        guard status.state == RebalanceStatus.completed else {
            throw GD2Error(
                .conflict,
                "cannot remove bricks from volume \(volume.name): files are still being migrated; "
                    + "wait until glustercli volume remove-brick \(volume.name) status shows "
                    + "\"\(RebalanceStatus.completed)\""
            )
        }
        let left = await core.query(
            RebalanceCalls.left,
            LeavingBricks(volume: volume.id, bricks: bricks.map(\.index)),
            on: Set(bricks.map(\.peer)))
        try core.requireAll(
            left,
            or:
                "cannot verify that the bricks of volume \(volume.name) are empty "
                + "(use \"force\" to remove them anyway)"
        )
        let searches = left.mapValues { (try? $0.get()) ?? [] }
        let found = searches.flatMap { peer, bricks in
            bricks.compactMap(\.first).map { "\(core.peerName(peer)):\($0)" }
        }
        if let first = found.min() {
            throw GD2Error(
                .conflict,
                "cannot remove bricks from volume \(volume.name): they still contain files, such "
                    + "as \(first); migrate the files (\(start)), or use \"force\" to remove the "
                    + "bricks and lose the files"
            )
        }
        guard searches.values.joined().contains(where: { !$0.isComplete }) else { return }
        // The search was incomplete, so rely on the nodes' counters, as glusterd does
        // (glusterd_op_stage_remove_brick).
        guard status.nodes.allSatisfy({ $0.failures == "0" && $0.skipped == "0" }) else {
            throw GD2Error(
                .conflict,
                "cannot remove bricks from volume \(volume.name): some files were not "
                    + "migrated, and the search for files remaining on the bricks timed out; run "
                    + "the migration again (\(start)), or use \"force\" to remove the bricks "
                    + "and lose the files"
            )
        }
    }

    // MARK: Dry runs

    private static func planStart(
        _ request: VolShrinkReq, _ call: RouteCall, _ core: any VolumeCore
    ) async throws -> DryRunInfo {
        let (volume, bricks) = try await starting(request, call, core)
        return DryRunInfo(
            changes: bricks.map { brick in
                PendingChange(
                    .start, "brick/\(core.place(of: brick))",
                    "the files on \(core.name(of: brick)) would be migrated to other bricks")
            }, notes: migrationWarnings(for: "\(volume.name)", options: volume.options))
    }

    private static func planStop(
        _ call: RouteCall, _ core: any VolumeCore
    ) async throws -> DryRunInfo {
        let (volume, _) = try await emptied(call, core)
        return DryRunInfo(changes: [
            PendingChange(
                .stop, "volume/\(volume.name)",
                "the brick removal would be stopped, "
                    + "and volume \(volume.name) would use all its bricks again; "
                    + "files that were already migrated would not be moved back"
            )
        ])
    }
}

/// Refuses to remove a set that still has files, because the volume would lose them.
struct SetRemovalAdmission: Admission {
    func review(_ change: VolumeChange, _ core: any VolumeCore) async throws(GD2Error) -> [String] {
        if case .options(let volume, let after) = change {
            try await RebalanceRoutes.checkOptions(after, of: volume, core)
        }
        guard case .brickRemoval(let removal) = change, removal.kind == .wholeSets else {
            return []
        }
        guard removal.acceptedLoss != .nothing else {
            try await ShrinkRoutes.requireEmpty(removal.bricks, of: removal.volume, core)
            return []
        }
        let places = removal.bricks.map(core.name(of:)).joined(separator: ", ")
        return ["all files that are still on \(places) would be lost"]
    }
}

import Feature
import FoundationEssentials
import GD2Error
import GlusterModel
import Placement
import RESTAPI
import VolumeData

/// Emptying bricks before they are removed. `POST /v1/volumes/{volume}/shrink` removes them.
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

    /// If a run has left files behind, it starts another and throws the reason.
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
                leftovers = error
            }
        }
        try await start(
            VolShrinkReq(bricks: [BrickReq(peerid: "\(brick.peer)", path: "\(brick.path)")]),
            RouteCall(caller: call.caller, parameters: ["volume": "\(volume.id)"]), core)
        if let leftovers { throw leftovers }
        return false
    }

    // MARK: What has to hold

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
                "brick \(core.place(of: brick)) is not being removed from volume \(volume.name): "
                    + "see glustercli volume remove-brick \(volume.name) status")
        }
        return (volume, task)
    }

    private static func starting(
        _ request: VolShrinkReq, _ call: RouteCall, _ core: any VolumeCore
    ) async throws(GD2Error) -> (Volume, [Brick]) {
        let volume = try await core.volume(call.volume)
        let bricks = try await core.bricks(request.bricks, of: volume)
        let refusal = "volume \(volume.name) keeps its bricks"
        let reduction: Reduction
        do {
            reduction = try Reduction(of: volume.topology, without: bricks, size: request.replica)
        } catch { throw GD2Error(.invalid, "\(refusal): \(error)") }
        guard !reduction.hasFewerCopies else {
            throw GD2Error(
                .invalid,
                "\(refusal): with fewer copies no file has to move: use commit instead of start")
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
                    "\(refusal): its files are already moving; see glustercli volume rebalance "
                        + "\(volume.name) status")
            }
        }
        try await RebalanceRoutes.requireSafeMigration(of: volume, core)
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
                "these bricks of volume \(volume.name) have files: move them away first "
                    + "(\(start)), or use force to give them up")
        }
        let status = await RebalanceRoutes.status(of: volume, task, core)
        if status.state == RebalanceStatus.failed {
            let causes = status.nodes.compactMap { node in
                node.message.map { "\(node.name): \($0)" }
            }
            throw GD2Error(
                .conflict,
                "files of volume \(volume.name) could not be moved: "
                    + causes.joined(separator: "; ")
            )
        }
        guard status.state == RebalanceStatus.completed else {
            throw GD2Error(
                .conflict,
                "files of volume \(volume.name) are still moving: wait until glustercli volume "
                    + "remove-brick \(volume.name) status says \(RebalanceStatus.completed)")
        }
        let left = await core.query(
            RebalanceCalls.left,
            LeavingBricks(volume: volume.id, bricks: bricks.map(\.index)),
            on: Set(bricks.map(\.peer)))
        try core.requireAll(
            left,
            or: "files of volume \(volume.name) may be left on these bricks; force removes them "
                + "nevertheless")
        let searches = left.mapValues { (try? $0.get()) ?? [] }
        let found = searches.flatMap { peer, bricks in
            bricks.compactMap(\.first).map { "\(core.peerName(peer)):\($0)" }
        }
        if let first = found.min() {
            throw GD2Error(
                .conflict,
                "a brick of volume \(volume.name) still has files, such as \(first): move them "
                    + "with \(start), or use force to give them up")
        }
        guard searches.values.joined().contains(where: { !$0.isComplete }) else { return }
        // What the nodes say has to do, as for glusterd (glusterd_op_stage_remove_brick).
        guard status.nodes.allSatisfy({ $0.failures == "0" && $0.skipped == "0" }) else {
            throw GD2Error(
                .conflict,
                "some files of volume \(volume.name) did not move, and its bricks are too large to "
                    + "find them quickly: try again with \(start), or use force to give them up")
        }
    }

    // MARK: Dry runs

    private static func planStart(
        _ request: VolShrinkReq, _ call: RouteCall, _ core: any VolumeCore
    ) async throws -> DryRunInfo {
        let (_, bricks) = try await starting(request, call, core)
        return DryRunInfo(
            changes: bricks.map { brick in
                let place = core.place(of: brick)
                return PendingChange(
                    .start, "brick/\(place)", "the files on \(place) would move to other bricks")
            })
    }

    private static func planStop(
        _ call: RouteCall, _ core: any VolumeCore
    ) async throws -> DryRunInfo {
        let (volume, _) = try await emptied(call, core)
        return DryRunInfo(changes: [
            PendingChange(
                .stop, "volume/\(volume.name)",
                "volume \(volume.name) would use all its bricks again; files stay where they are")
        ])
    }
}

/// The files of a removed set are lost to the volume.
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
        let places = removal.bricks.map(core.place).joined(separator: ", ")
        return ["all files that are still on \(places) would be lost"]
    }
}

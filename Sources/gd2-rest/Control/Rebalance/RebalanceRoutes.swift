import Feature
import FeatureModel
import FoundationEssentials
import GD2Error
import GlusterModel
import RESTAPI
import VolumeData

/// The rebalance routes, which follow GlusterD2.
enum RebalanceRoutes {
    static let all: [FeatureRoute] = [
        API.rebalanceStart.change(plan: planStart) { request, call, core in
            let (volume, command) = try await starting(request, call, core)
            try await prepareMigration(of: volume, core)
            let task = VolumeTask(
                id: UUID().uuidString.lowercased(), command: command.rawValue,
                startedMs: Int64(Date().timeIntervalSince1970 * 1_000), for: volume.topology)
            try await setTask(task, of: volume, call, core)
            return task.id
        },
        API.rebalanceStop.change(plan: planStop) { call, core in
            let (volume, task) = try await stopping(call, core)
            try await stop(task, of: volume, call, core)
        },
        API.rebalanceStatus.read { call, core in
            try await report(call, core)
        },
    ]

    static func report(_ call: RouteCall, _ core: any VolumeCore)
        async throws(GD2Error) -> RebalanceStatus
    {
        let includesReset = ["", "true"].contains(call.query["include-reset"]?.lowercased())
        let (volume, task) = try await rebalanced(call, core, includingReset: includesReset)
        var report = await status(of: volume, task, core)
        if includesReset, report.isOver, task.leaving == nil {
            // An older node resets a rebalance without recording the command.
            report.resetBy = task.resetBy ?? (task.indexEnd == 0 ? "replace-brick" : nil)
        }
        return report
    }

    static func stop(
        _ task: VolumeTask, of volume: Volume, _ call: RouteCall, _ core: any VolumeCore
    ) async throws(GD2Error) {
        _ = await core.perform(
            RebalanceCalls.stop, WantedRebalance(volume: volume.id, task: task.id),
            on: task.peers(of: volume.topology))
        var stopped = task
        stopped.isStopped = true
        try await setTask(stopped, of: volume, call, core)
    }

    static func setTask(
        _ task: VolumeTask, of volume: Volume, _ call: RouteCall, _ core: any VolumeCore
    ) async throws(GD2Error) {
        let events = RebalanceEvents.between(volume.head.tasks?[RebalanceDaemon.kind], task)
        try await core.setTask(
            task, for: RebalanceDaemon.kind, of: volume, events: events, for: call)
    }

    static func status(
        of volume: Volume, _ task: VolumeTask, _ core: any VolumeCore
    ) async -> RebalanceStatus {
        let peers = task.peers(of: volume.topology)
        let answers = await core.query(
            RebalanceCalls.status, WantedRebalance(volume: volume.id, task: task.id), on: peers)
        let nodes = peers.map { peer in
            let name = core.peerName(peer)
            switch answers[peer] {
            case .success(let report): return report.node("\(peer)", named: name)
            case .failure(let error):
                return RebalanceNode(
                    peerID: "\(peer)", name: name, status: RebalanceNode.unknown,
                    message: error.message)
            case nil:
                return RebalanceNode(
                    peerID: "\(peer)", name: name, status: RebalanceNode.unknown,
                    message: "the node is unreachable")
            }
        }
        var status = RebalanceStatus(
            volume: "\(volume.name)", id: task.id, command: task.command,
            nodes: nodes.sorted { $0.name < $1.name })
        // A completed rebalance stays completed if a node goes down. A brick removal is different,
        // because its commit depends on every node's counters.
        let states = Set(nodes.map(\.status))
        if task.leaving == nil, states.contains(RebalanceNode.unknown),
            states.isSubset(of: [RebalanceStatus.completed, RebalanceNode.unknown]),
            core.hasFinished(task)
        {
            status.state = RebalanceStatus.completed
        }
        status.bricks = task.leaving.map { leaving in
            volume.topology.bricks.filter { leaving.contains($0.index) }.map {
                core.place(of: $0)
            }
        }
        return status
    }

    // MARK: Preconditions

    private static func rebalanced(
        _ call: RouteCall, _ core: any VolumeCore, includingReset: Bool = false
    ) async throws(GD2Error) -> (Volume, VolumeTask) {
        let volume = try await core.volume(call.volume)
        // A stopped brick removal has no status to report, nor has a rebalance that was reset.
        guard let task = volume.head.tasks?[RebalanceDaemon.kind],
            task.leaving == nil || !task.isStopped, task.indexEnd > 0 || includingReset
        else {
            throw GD2Error(
                .notFound,
                "volume \(volume.name) has not been rebalanced; start a rebalance with glustercli "
                    + "volume rebalance \(volume.name) start"
            )
        }
        return (volume, task)
    }

    private static func starting(
        _ request: RebalanceReq, _ call: RouteCall, _ core: any VolumeCore
    ) async throws(GD2Error) -> (Volume, RebalanceCommand) {
        let option = request.option?.lowercased() ?? ""
        let known = RebalanceCommand(rawValue: option.isEmpty ? "start" : option)
        guard let command = known, command != .removeBrick else {
            throw GD2Error(
                .invalid, "unknown rebalance option \"\(option)\"; use fix-layout or force")
        }
        let volume = try await core.volume(call.volume)
        guard volume.topology.subvolumes.count > 1 else {
            throw GD2Error(
                .invalid,
                "cannot rebalance volume \(volume.name): it is not distributed, so there are no "
                    + "other bricks to move files to; add bricks first (glustercli volume "
                    + "add-brick)"
            )
        }
        try requireStarted(volume)
        try requireNoneLeaves(volume)
        if let task = volume.head.tasks?[RebalanceDaemon.kind], !task.isStopped {
            let status = await status(of: volume, task, core)
            guard status.state != RebalanceStatus.running else {
                throw GD2Error(
                    .conflict,
                    "volume \(volume.name) is already being rebalanced; see glustercli volume "
                        + "rebalance \(volume.name) status"
                )
            }
        }
        try await requireSafeMigration(of: volume, movesFiles: command != .fixLayout, core)
        return (volume, command)
    }

    static func prepareMigration(of volume: Volume, _ core: any VolumeCore) async throws(GD2Error) {
        try await TimedOutNodes.waitOnce { () async throws(GD2Error) in
            try await RootTime.repair(in: volume, core)
            await MDSMarks.shared.begin(volume, core)
            await TopDirectories.spread(in: volume, during: Outage(of: volume, core), core)
            await AddedSets.addLayouts(to: volume, core)
        }
    }

    static func requireSafeMigration(
        of volume: Volume, movesFiles: Bool = true, leaving: Set<Int> = [], _ core: any VolumeCore
    ) async throws(GD2Error) {
        if movesFiles { try GeoCrawls.requireNoResync(of: volume) }
        async let outage = Outage(of: volume, core)
        let peers = Set(volume.topology.bricks.map(\.peer))
        let versions = await core.query(OpVersionCalls.version, true, on: peers)
        // A node that is down does not block a migration, so check only the nodes that respond.
        for case (let peer, .success(let version)) in versions
        where GlusterRelease.losesFilesInMigration(version) {
            throw GD2Error(
                .conflict,
                "cannot migrate files of volume \(volume.name): \(core.peerName(peer)) runs "
                    + "GlusterFS \(version), which can lose files during a migration; "
                    + "upgrade to 11.1 or later first")
        }
        try await outage.requireAllSets(of: volume, core)
        if movesFiles {
            try await GeoCrawls.requireNoFirstCrawl(of: volume, leaving: leaving, core)
        }
        try await NewBrickAdmission.requireNoNewBrick(in: volume, core)
    }

    private static let parallelReaddir = "performance.parallel-readdir"

    /// Parallel readdir renames DHT's children, and link files refer to these names.
    static func renamesSubvolumes(from old: [String: String], to new: [String: String]) -> Bool {
        (old[parallelReaddir] == "on") != (new[parallelReaddir] == "on")
    }

    static func checkOptions(
        _ after: [String: String], of volume: Volume, _ core: any VolumeCore
    ) async throws(GD2Error) {
        guard renamesSubvolumes(from: volume.options, to: after), volume.head.state == .started,
            let task = volume.head.tasks?[RebalanceDaemon.kind], !task.isStopped,
            await !status(of: volume, task, core).isOver
        else { return }
        throw GD2Error(
            .conflict,
            "cannot change \(parallelReaddir) on volume \(volume.name): files are being "
                + "migrated; wait for the rebalance or brick removal to finish")
    }

    static func requireNoneLeaves(_ volume: Volume) throws(GD2Error) {
        guard !volume.leaving.isEmpty else { return }
        throw GD2Error(
            .conflict,
            "volume \(volume.name) has a brick removal in progress; commit or stop it first "
                + "(see glustercli volume remove-brick \(volume.name) status)"
        )
    }

    static func requireStarted(_ volume: Volume) throws(GD2Error) {
        guard volume.head.state == .started else {
            throw GD2Error(
                .conflict,
                "volume \(volume.name) must be started to migrate files; run glustercli volume "
                    + "start \(volume.name)"
            )
        }
    }

    private static func stopping(
        _ call: RouteCall, _ core: any VolumeCore
    ) async throws(GD2Error) -> (Volume, VolumeTask) {
        let (volume, task) = try await rebalanced(call, core)
        try requireStarted(volume)
        try requireNoneLeaves(volume)
        let status = await status(of: volume, task, core)
        guard !task.isStopped, !status.isOver else {
            throw GD2Error(.conflict, "volume \(volume.name) is not being rebalanced")
        }
        return (volume, task)
    }

    // MARK: Dry runs

    private static func planStart(
        _ request: RebalanceReq, _ call: RouteCall, _ core: any VolumeCore
    ) async throws -> DryRunInfo {
        let (volume, command) = try await starting(request, call, core)
        return DryRunInfo(
            changes: [
                PendingChange(
                    .start, "volume/\(volume.name)",
                    command == .fixLayout
                        ? "the directory layout of volume \(volume.name) would be updated so that "
                            + "new files use all bricks; existing files would not be moved"
                        : "the files of volume \(volume.name) would be rebalanced across all bricks"
                )
            ],
            notes: command == .fixLayout
                ? [] : migrationWarnings(for: "\(volume.name)", options: volume.options))
    }

    private static func planStop(
        _ call: RouteCall, _ core: any VolumeCore
    ) async throws -> DryRunInfo {
        let (volume, _) = try await stopping(call, core)
        return DryRunInfo(changes: [
            PendingChange(
                .stop, "volume/\(volume.name)",
                "the rebalance of volume \(volume.name) would be stopped; files that have already "
                    + "moved would stay on their new bricks"
            )
        ])
    }
}

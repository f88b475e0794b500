import Feature
import FeatureModel
import GD2Error
import GlusterModel
import RESTAPI

/// Schedules, running backups and restores, and the targets that only one node can use.
struct BackupDependents: Dependents {
    func of(_ volume: Volume, _ core: any VolumeCore) async throws(GD2Error) -> [VolumeDependent] {
        let plans = try await BackupPlan.all(core).values.filter {
            $0.volume == volume.id && $0.schedule != nil
        }
        let runs = try await BackupRun.all(core).values.filter {
            $0.volume == volume.id && $0.operation != .drill && $0.outcome == nil
        }
        let targets = plans.map(\.target).sorted()
        let jobs = runs.filter { $0.stop == nil }.sorted { $0.job < $1.job }.map {
            Self.job($0, isScheduled: targets.contains($0.target))
        }
        return targets.map { Self.schedule(to: $0) } + jobs
    }

    func access(to volume: Volume, _ core: any VolumeCore) async throws(GD2Error) -> [AccessInfo] {
        let plans = try await BackupPlan.all(core).values.filter { $0.volume == volume.id }
        return plans.map(\.target).sorted().map {
            AccessInfo("backup", $0, admits: "anyone with the target's files and restic password")
        }
    }

    func of(_ node: PeerID, _ core: any VolumeCore) async throws(GD2Error) -> [NodeDependent] {
        let targets = try await Self.targets(on: node, core)
        guard !targets.isEmpty else { return [] }
        let others = try await core.allPeers().subtracting([node])
        return targets.filter { $0.hasNoNode(among: others) }.map { target in
            NodeDependent("backup-target", target.name) { change in
                switch change {
                case .stop:
                    .pauses("backups to target \(target.name) would pause during maintenance")
                case .replace, .remove:
                    .lost(
                        "backup target \(target.name) would lose its only node; make \(target.url) "
                            + "available on another node, and run \(target.moveCommand)")
                }
            }
        }
    }

    func of(_ device: DeviceUse, _ core: any VolumeCore) async throws(GD2Error) -> [DeviceDependent]
    {
        let targets = try await Self.targets(on: device.node, core)
        return targets.filter { "\($0.url)/".hasPrefix("\(device.path)/") }.map { target in
            DeviceDependent("backup-target", target.name) { change in
                switch change {
                case .replace, .remove:
                    .lost(
                        "the backups of target \(target.name) would stay on the device; copy "
                            + "\(target.url) elsewhere before you take the disk out")
                }
            }
        }
    }

    private static func targets(on node: PeerID, _ core: any VolumeCore) async throws(GD2Error)
        -> [BackupTarget]
    {
        try await BackupTarget.all(core).values.filter { $0.nodes.contains(node) }
            .sorted { $0.name < $1.name }
    }

    private static func schedule(to target: String) -> VolumeDependent {
        VolumeDependent("backup-schedule", target) { change in
            switch change {
            case .stop:
                .pauses("backups to target \(target) would pause until the volume is started")
            case .delete:
                .lost(
                    "the backup schedule for target \(target) would be deleted; "
                        + "existing backups would be kept and no longer expire")
            case .rename: .follows("backups to target \(target) would continue under the new name")
            case .restore, .newGraph: .unaffected
            }
        }
    }

    /// Matches `volumeProblem` in ``BackupStep``, and `check` in volume.py.
    private static func job(_ run: BackupRun, isScheduled: Bool) -> VolumeDependent {
        let (job, isBackup) = ("job \(run.job) (\(run.action))", run.operation == .backup)
        let failure = ChangeEffect.lost("\(job) would fail")
        let stop: ChangeEffect
        let newGraph: ChangeEffect
        if case .snapshot = run.source {
            (stop, newGraph) = (.unaffected, .unaffected)
        } else if isBackup {
            stop =
                isScheduled
                ? .pauses("\(job) would end, and be repeated once the volume is started") : failure
            newGraph = .follows("\(job) would continue, but fails if the number of bricks changes")
        } else {
            (stop, newGraph) = (failure, .follows("\(job) would continue"))
        }
        return VolumeDependent(isBackup ? "backup-job" : "restore-job", run.job) { change in
            switch change {
            case .stop, .restore: stop
            case .delete: failure
            case .rename: .follows("\(job) would continue")
            case .newGraph: newGraph
            }
        }
    }
}

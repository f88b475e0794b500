import Feature
import FeatureAPI
import FeatureModel
import GD2Error
import GlusterModel

extension BackupRun {
    /// A backup or a drill. `volume` is nil for the store.
    init(_ operation: Operation, _ plan: BackupPlan, of volume: Volume?) {
        let action =
            operation == .backup
            ? "back up \(volume.backupSubject) to \(plan.target)"
            : "verify the backup of \(volume.backupSubject) in \(plan.target)"
        self.init(operation, target: plan.target, volume: plan.volume, action: action)
        limit = plan.schedule?.spec.limit
    }

    init(pruning target: BackupTarget) {
        self.init(.prune, target: target.name, volume: nil, action: "prune target \(target.name)")
    }
}

/// The changes that start and finish runs.
extension BackupRecords {
    private static let pruneRetrySeconds: Int64 = 3_600
    private static let resultsRemovedAtOnce = 50

    /// Throws if the same work is already running.
    func requireCapacity(for run: BackupRun) throws(GD2Error) {
        _ = try target(run.target)
        let same = runs.values.first { other in
            other.operation == run.operation && other.volume == run.volume
                && (other.target == run.target || run.operation == .restore)
        }
        if let same {
            throw GD2Error(
                .conflict,
                "cannot \(run.action): a \(run.operation) job is already running; "
                    + "wait for it to finish (glustercli job wait \(same.job)) or cancel it")
        }
        guard runs.count < BackupLimits.runs else {
            throw GD2Error(
                .conflict,
                "cannot \(run.action): the limit of \(runs.count) running or waiting backup jobs "
                    + "has been reached; wait for one to finish (glustercli job list)")
        }
    }

    /// Creates the run's job, and returns its ID. If the run is then not stored, the job fails.
    @discardableResult mutating func begin(
        _ run: BackupRun, of volume: Volume?, _ core: any VolumeCore, for call: RouteCall,
        now: Int64
    ) async throws(GD2Error) -> String {
        try requireCapacity(for: run)
        var run = run
        run.job = try await core.follow(
            BackupRunner.shared.workflow(run.operation), run.key,
            object: volume.map { "volume/\($0.name)" } ?? "cluster", parts: 100, for: call
        ).description
        if canAdmit(run) { run.admittedSeconds = now }
        runs[run.key] = run
        switch run.operation {
        case .backup: self[run.volume, run.target].startedSeconds = now
        case .drill: self[run.volume, run.target].drillStartedSeconds = now
        case .prune: targets[run.target]?.pruneDueSeconds = nil
        case .restore: break
        }
        return run.job
    }

    func canAdmit(_ run: BackupRun) -> Bool { Self.blocker(of: run, among: runs) == nil }

    /// The run that `run` must wait for. A prune runs alone, and a restore needs no free slot.
    static func blocker(of run: BackupRun, among runs: [String: BackupRun]) -> BackupRun? {
        let others = runs.values.filter { $0.target == run.target && $0.admittedSeconds != nil }
            .sorted { $0.key < $1.key }
        if let prune = others.first(where: { $0.operation == .prune }) { return prune }
        return switch run.operation {
        case .prune: others.first
        case .restore: nil
        case .backup, .drill: others.count < BackupLimits.runsPerTarget ? nil : others.first
        }
    }

    /// Notes that the run's current worker may have left a lock.
    mutating func bury(workerOf run: BackupRun) {
        guard let known = targets[run.target]?.deadWorkers, !known.contains(run.worker) else {
            return
        }
        targets[run.target]?.deadWorkers = (known + [run.worker]).suffix(BackupLimits.deadWorkers)
    }

    /// Removes the run, and records its outcome.
    mutating func finish(
        _ run: BackupRun, _ outcome: BackupOutcome, results old: [String: FinishedBackupRun],
        now: Int64, wasVolumeStopped: Bool = false
    ) {
        runs[run.key] = nil
        let expired = old.filter { now - $1.seconds > BackupLimits.resultsKeptSeconds }
        for key in expired.keys.prefix(Self.resultsRemovedAtOnce) { results[key] = .some(nil) }
        results[run.key] = FinishedBackupRun(run, outcome, at: now)
        guard outcome.state != .cancelled, outcome.isFromEarlierEpoch != true else { return }
        let failure = outcome.state == .failed ? outcome : nil
        switch run.operation {
        case .backup, .drill:
            // The user may have removed the plan meanwhile.
            guard var plan = plans[self[run.volume, run.target].key] else { return }
            if run.operation == .backup, failure != nil, wasVolumeStopped, plan.schedule != nil {
                // The schedule has paused, and repeats the backup once the volume is started.
                plan.startedSeconds = nil
            } else if run.operation == .backup {
                plan.backupFailure = outcome.isDoubtful ? outcome : failure
                plan.recordTotals(of: outcome, startedAt: run.admittedSeconds ?? now)
                if let good = outcome.good { (plan.good, plan.goodText) = (good, outcome.text) }
                plan.firstGoodSeconds = plan.firstGoodSeconds ?? outcome.good?.seconds
                // Even after a failure: the target may be full of expired backups. A restored store
                // may have an outdated retention, and its worker can succeed before it stops.
                if plan.schedule?.spec.keep != nil, run.stop?.isFromEarlierEpoch != true {
                    requestPrune(of: run.target, at: now)
                }
            } else {
                (plan.drill, plan.drillFailure) = (failure == nil ? outcome : plan.drill, failure)
                if failure == nil, run.isThorough { targets[run.target]?.checkedSeconds = now }
            }
            plans[plan.key] = plan
        case .prune:
            targets[run.target]?.pruneFailure = failure
            if failure != nil {
                targets[run.target]?.pruneDueSeconds = now + Self.pruneRetrySeconds
            }
            if failure == nil, run.isThorough { targets[run.target]?.freedSeconds = now }
        case .restore: break
        }
    }

    private mutating func requestPrune(of target: String, at now: Int64) {
        let due = min(targets[target]?.pruneDueSeconds ?? now, now)
        targets[target]?.pruneDueSeconds = due
    }
}

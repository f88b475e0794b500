import Feature
import FeatureModel
import Formats
import GD2Error
import GlusterModel

/// One transition of a ``BackupRun``. Each can be repeated, and is stored only if the run has not
/// changed meanwhile.
struct BackupStep {
    let run: BackupRun
    let runner: BackupRunner
    let core: any VolumeCore

    var call: RouteCall { RouteCall(caller: "job \(run.job)", parameters: [:]) }

    /// Returns the job's progress, or nil if the next step can follow immediately.
    func take() async throws(GD2Error) -> Workflow.State? {
        if let outcome = run.outcome { return try await conclude(outcome) }
        if try await stopAfterRestore() != nil { return try await update { _, _ in } }
        if run.isWithdrawn { return try await awaitLease() }
        if run.node == nil, let stop = run.stop { return try await end(stop) }
        if run.stop == nil, let cause = try await volumeProblem() {
            let stop = failure(cause)
            return try await update { run, _ in run.stop = stop }
        }
        if let stop = try await stopAtReserve() {
            return try await update { run, _ in run.stop = stop }
        }
        if let node = run.node { return try await poll(node) }
        guard run.admittedSeconds != nil else { return try await admit() }
        return try await assign()
    }

    /// Nil for the store, and if the volume is gone.
    func volume() async throws(GD2Error) -> Volume? {
        guard let id = run.volume else { return nil }
        do { return try await core.volume("\(id)") } catch {
            guard error.code == .notFound else { throw error }
            return nil
        }
    }

    func update(_ change: (inout BackupRun, inout BackupRecords) -> Void) async throws(GD2Error)
        -> Workflow.State?
    {
        try await BackupRecords.update(core) { records in
            guard var current = records.runs[run.key], current == run else { return }
            // A write moves the record into the current epoch, so no write may skip this check.
            if let stop = try await stopAfterRestore() { current.stop = stop }
            change(&current, &records)
            records.runs[run.key] = current
        }
        return nil
    }

    func failure(_ cause: String, next: String? = nil) -> BackupOutcome {
        BackupOutcome(.failed, cause, next: next, at: runner.now)
    }

    func end(_ outcome: BackupOutcome) async throws(GD2Error) -> Workflow.State? {
        try await update { run, _ in (run.outcome, run.node) = (outcome, nil) }
    }

    private func waiting(_ text: String) -> Workflow.State { .running(left: 100, text) }

    /// Returns the outcome for a run from an earlier epoch, which may have finished long ago. A run
    /// that is only stopping or cleaning up continues.
    private func stopAfterRestore() async throws(GD2Error) -> BackupOutcome? {
        guard run.stop == nil, run.outcome == nil, run.deferredOutcome == nil,
            try await core.restoredSettings(BackupRun.table.name).contains(run.key)
        else { return nil }
        var stop = failure(
            "the store (etcd) was restored, recovered or moved after the job started",
            next: "the job may have finished before that, so repeat it only if it is still needed")
        stop.isFromEarlierEpoch = true
        return stop
    }

    private func volumeProblem() async throws(GD2Error) -> String? {
        guard run.volume != nil, run.operation != .drill else { return nil }
        guard let volume = try await volume() else { return "the volume was deleted" }
        if let restore = run.restore, run.deferredOutcome == nil,
            let cause = BackupRestoration.blocker(of: restore, into: volume)
        {
            return cause
        }
        guard volume.head.state != .started else { return nil }
        if case .live = run.source { return "the volume is stopped" }
        return run.restore?.isPrepared == true ? "the volume was stopped" : nil
    }

    private func admit() async throws(GD2Error) -> Workflow.State? {
        if let other = BackupRecords.blocker(of: run, among: try await BackupRun.all(core)) {
            return waiting("waiting for job \(other.job)")
        }
        let now = runner.now
        return try await update { run, records in
            if records.canAdmit(run) { run.admittedSeconds = now }
        }
    }

    private func assign() async throws(GD2Error) -> Workflow.State? {
        var target = try await BackupRecords(core).target(run.target)
        // Cleaning up needs no target, whose only node may be the one that was lost.
        if run.deferredOutcome != nil { target.nodes = [] }
        let volume = try await volume()
        let isForStore = run.volume == nil && [.backup, .restore].contains(run.operation)
        let node: PeerID
        do {
            node = try await BackupNodes(target: target, core: core)
                .choose(near: volume, isForStore: isForStore)
        } catch {
            if run.losses > 0, !runner.hasWaited(.node, of: run.key, for: BackupLimits.nodeWait) {
                return waiting("waiting for a node: \(error.message)")
            }
            return try await end(failure(error.message))
        }
        runner.endWait(.node, of: run.key)
        var source = run.source
        if run.operation == .backup, source == nil, let volume {
            source = await chooseSource(of: volume)
            guard source != nil else { return waiting("taking a snapshot") }
        }
        runner.endWait(.unreachable, of: run.key)
        return try await update { run, _ in
            (run.node, run.source, run.isWorkerStarted) = (node, source, false)
            run.attempt += 1
        }
    }

    private func poll(_ node: PeerID) async throws(GD2Error) -> Workflow.State? {
        let name = core.peerName(node)
        guard
            case .success(let found) = await core.perform(BackupCalls.poll, run.worker, on: [node])[
                node]
        else { return try await awaitNode(name) }
        guard found != nil || run.isWorkerStarted else { return try await start(on: node) }
        runner.endWait(.unreachable, of: run.key)
        let report = found ?? BackupReport(.dead)
        switch report.state {
        case .running:
            guard run.stop == nil else { return .running(left: 100 - report.percent, "stopping") }
            if report.needsEvidence == true { try await inspect(for: node) }
            return .running(left: 100 - report.percent, "\(report.text) (on \(name))")
        case .dead: return try await update(loseWorker)
        case .done, .failed: return try await collect(confirmingSuspects(of: report), on: name)
        }
    }

    private func start(on node: PeerID) async throws(GD2Error) -> Workflow.State? {
        if let stop = run.stop { return try await end(stop) }
        let spec: BackupSpec
        do { spec = try await workerSpec() } catch {
            guard error.code == .notFound else { throw error }
            return try await end(failure(error.message))
        }
        let name = core.peerName(node)
        switch await core.perform(BackupCalls.start, spec, on: [node])[node] {
        case .success:
            return try await update { run, _ in
                (run.isWorkerStarted, run.quotaProblem) = (true, spec.definition?.quotaProblem)
            }
        case .failure(let error) where ![.unavailable, .timedOut].contains(error.code):
            return try await end(failure("on \(name), \(error.message)"))
        case .failure, nil: return try await awaitNode(name)
        }
    }

    private func awaitNode(_ name: String) async throws(GD2Error) -> Workflow.State? {
        guard runner.hasWaited(.unreachable, of: run.key, for: BackupLimits.unreachableWait) else {
            return waiting("\(name) is not responding")
        }
        runner.endWait(.lease, of: run.key)
        return try await update { run, _ in (run.node, run.isWithdrawn) = (nil, true) }
    }

    /// The node can no longer confirm its run in the store, so its worker pauses by itself.
    private func awaitLease() async throws(GD2Error) -> Workflow.State? {
        guard runner.hasWaited(.lease, of: run.key, for: BackupLimits.takeoverWait) else {
            return waiting(
                "the node that was running this job is unreachable; "
                    + "waiting until another node can safely take over")
        }
        runner.endWait(.lease, of: run.key)
        return try await update(loseWorker)
    }

    private func loseWorker(_ run: inout BackupRun, _ records: inout BackupRecords) {
        records.bury(workerOf: run)
        (run.node, run.isWithdrawn) = (nil, false)
        run.losses += 1
        guard run.losses >= BackupLimits.losses, run.stop == nil else { return }
        run.outcome = failure(
            "the job's worker process died or became unreachable \(run.losses) times",
            next: "check whether the nodes ran out of memory or lost their network connection")
    }

    private func collect(_ report: BackupReport, on name: String) async throws(GD2Error)
        -> Workflow.State?
    {
        var outcome = BackupOutcome(.done, report.text, at: runner.now)
        outcome.good = report.good
        (outcome.saved, outcome.next) = (report.saved, report.next)
        if report.state == .failed {
            outcome = run.stop ?? failure("on \(name), \(report.text)", next: report.next)
            outcome.command = report.command
        } else if let restore = run.restore, restore.appliesDefinition, run.deferredOutcome == nil {
            // Once the files are written, it is too late to cancel the remaining settings.
            if let stop = run.stop, !restore.isPrepared || stop.isFromEarlierEpoch == true {
                outcome = stop
            } else if restore.isPrepared {
                outcome = await completeVolume(report.definition, outcome)
            } else {
                return try await prepareVolume(report.definition)
            }
        } else if case .live(let reason) = run.source {
            outcome.text += "; the backup is not a point-in-time copy, because \(reason)"
        } else if run.volume == nil, run.operation == .restore {
            outcome.text += " on \(name)"
        }
        if outcome.state == .done, let problem = run.quotaProblem {
            outcome.text +=
                "; the backup may list quota limits under the old names of renamed directories, "
                + "because the current names could not be read (\(problem))"
        }
        return try await update { run, records in
            records.targets[run.target]?.deadWorkers.removeAll(where: report.unlocked.contains)
            if let held = report.held { records.hold(held, drops: report.drops, in: run.target) }
            // restic cannot remove its lock from a target that has disappeared.
            if report.state == .failed { records.bury(workerOf: run) }
            let result = records.recordDrill(run, report.drill, outcome)
            (run.outcome, run.node) = (result, nil)
            if report.hasStaging == true { Self.cleanUp(&run, before: outcome) }
        }
    }

    /// A restore that has lost a worker may have left its staging directory in the volume. Unless
    /// a later worker has succeeded, one more runs only to delete that directory.
    private func conclude(_ outcome: BackupOutcome) async throws(GD2Error) -> Workflow.State? {
        if var original = run.deferredOutcome {
            guard outcome.state != .done, try await volume() != nil else {
                return try await finish(original)
            }
            if original.state == .done {
                original.text += "; delete the temporary directory /.gd2-restore-* from the volume"
                return try await finish(original)
            }
            let cause = original.state == .cancelled ? "the job was cancelled" : original.text
            return try await finish(
                failure(
                    "\(cause); partly restored files may remain in /.gd2-restore-* on the volume"
                        + (outcome.text.isEmpty ? "" : " (\(outcome.text))"),
                    next: "delete /.gd2-restore-* from the volume, "
                        + "or leave it for the next restore to clean up"))
        }
        guard outcome.state != .done, run.losses > 0, run.volume != nil,
            run.restore?.isPrepared == true
        else { return try await finish(outcome) }
        return try await update { run, _ in Self.cleanUp(&run, before: outcome) }
    }

    /// Makes the next worker delete the staging directory, through a new mount.
    private static func cleanUp(_ run: inout BackupRun, before outcome: BackupOutcome) {
        (run.deferredOutcome, run.outcome, run.stop, run.losses) = (outcome, nil, nil, 0)
    }

    private func finish(_ outcome: BackupOutcome) async throws(GD2Error) -> Workflow.State? {
        if run.operation == .backup, run.volume != nil {
            do { try await snapshot()?.delete(for: call) } catch {
                return .running(
                    left: 1, "cannot delete snapshot \(run.snapshotName) yet: \(error.message)")
            }
        }
        let (results, now) = (try await FinishedBackupRun.all(core), runner.now)
        // The worker can fail before the run has noticed the stop.
        let isStopped = try await volume().pausesBackups
        let wasStopped = isStopped || run.stop?.state == .failed
        let isFirst = try await BackupRecords.update(core) { records in
            guard records.runs[run.key] != nil else { return false }
            records.finish(run, outcome, results: results, now: now, wasVolumeStopped: wasStopped)
            return true
        }
        // Failed and cancelled jobs have their own events. A lost event must not fail the job.
        if isFirst, outcome.state == .done {
            var data = ["operation": "\(run.operation)", "target": run.target, "job.id": run.job]
            if run.operation == .prune { data["result"] = outcome.text }
            if outcome.isDoubtful { data["doubtful"] = "true" }
            try? await core.emit(
                [FeatureEvent("backup.succeeded", gluster: nil, data: data)], of: volume())
        }
        return nil
    }
}

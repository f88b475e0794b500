import BrickFormat
import EventLoops
import Feature
import FeatureAPI
import FeatureModel
import GD2Error
import GlusterModel
import StoreSchema
import Synchronization

/// What a worker reads and writes.
extension BackupStep {
    /// The run's own snapshot, if it exists.
    func snapshot() async throws(GD2Error) -> SnapshotChange? {
        let name = try Snapshot.name(run.snapshotName)
        do {
            return SnapshotChange(try await SnapshotCatalog(core: core).snapshot(name), name, core)
        } catch {
            guard error.code == .notFound else { throw error }
            return nil
        }
    }

    /// Returns nil to try again. A backup without a snapshot is better than none, above all while a
    /// node is down.
    func chooseSource(of volume: Volume) async -> BackupRun.Source? {
        do throws(GD2Error) {
            if try await snapshot() == nil {
                let request = SnapCreateReq(
                    volume: "\(volume.id)", name: run.snapshotName,
                    description: "Temporary, for job \(run.job)")
                try await SnapshotCreation(request, core).take(for: call)
            }
            guard let change = try await snapshot() else {
                throw GD2Error(.conflict, "snapshot \(run.snapshotName) was deleted")
            }
            try await change.activate(for: call)
            let serving = try await core.volume(change.snapshot.servingName)
            return .snapshot(serving: serving.id, takenSeconds: change.snapshot.takenMs / 1_000)
        } catch {
            if error.code == .invalid { return .live(reason: Self.noSnapshots) }
            guard runner.hasWaited(.snapshot, of: run.key, for: BackupLimits.snapshotWait) else {
                return nil
            }
            return .live(reason: "a snapshot could not be taken (\(error.message.prefix(250)))")
        }
    }

    static let noSnapshots = "the volume does not support snapshots"

    /// Throws `notFound` if something that the run needs is gone.
    func workerSpec() async throws(GD2Error) -> BackupSpec {
        let (records, volume) = (try await BackupRecords(core), try await volume())
        var spec = BackupSpec(.backup, try records.target(run.target))
        (spec.run, spec.limit, spec.isThorough) = (run.worker, run.limit, run.isThorough)
        guard run.volume == nil || volume != nil || run.operation == .drill else {
            throw GD2Error(.notFound, "the volume was deleted")
        }
        spec.mount = volume.map { BackupSpec.Mount($0, of: $0) }
        switch run.operation {
        case .backup:
            (spec.host, spec.tags) = (BackupReport.storeHost, ["source": "snapshot"])
            let plan = records[run.volume, run.target]
            spec.expectedFiles = plan.good?.files
            spec.isFull = run.isFull == true || plan.needsFullRead(at: runner.now)
            if let volume {
                try await describe(volume, in: &spec)
                spec.baseline = plan.expectedTotals
            }
            if run.isByOperator == true { spec.tags["by"] = "operator" }
            // An older node can change the retention without recording when, and counts no files.
            if try await BackupRoutes.isAvailable(core, gate: .dependents) {
                spec.tags["keep"] = (plan.schedule?.spec.keep ?? BackupRetention()).tag
                spec.awaitsEvidence = true
            }
        case .restore where run.deferredOutcome != nil: spec.operation = .clean
        case .restore:
            spec.operation = run.restore?.isPrepared == false ? .inspect : .restore
            (spec.backup, spec.restore) = (run.backup, run.restore)
            spec.definition = volume.map { VolumeDefinition($0, bricks: [], quota: []) }
        case .drill:
            let good = records[run.volume, run.target].good
            guard good != nil || records.targets[run.target]?.damage != nil else {
                throw GD2Error(.notFound, "the backup schedule was removed")
            }
            (spec.operation, spec.backup) = (.drill, good?.run)
            if volume?.head.state != .started { spec.mount = nil }
        case .prune:
            spec.operation = .prune
            spec.policies = try await records.policies(of: run.target, core)
        }
        return spec
    }

    /// Works on the evidence for the worker on `node`, and delivers it once it is finished.
    func inspect(for node: PeerID) async throws(GD2Error) {
        let since = (run.admittedSeconds ?? 0) - BackupLimits.tallyMarginSeconds
        var inspection: BackupInspection
        let saved = runner.inspections.withLock { $0.removeValue(forKey: run.key) }
        let previous: BackupInspection? = saved?.worker == run.worker ? saved?.state : nil
        if let previous, previous.deliveredSeconds == nil {
            inspection = previous
        } else if let serving = try await servingVolume() {
            inspection = await BackupInspection(serving, core)
            if case .live = run.source {
                let pass: Int64 =
                    (previous?.deliveredSeconds ?? 0) - BackupLimits.tallyMarginSeconds
                inspection.countNames(before: since, passDelaySeconds: max(0, pass - since))
            }
        } else {
            var evidence = BackupEvidence()
            evidence.doubts = ["the snapshot was deactivated before its bricks were examined"]
            return try await deliver(evidence, to: node)
        }
        let age: @Sendable () -> Int64 = { [runner] in runner.now - since }
        let deadline = runner.clock.now() + BackupLimits.tallyDiskWait
        repeat {
            if let evidence = await inspection.advance(ageSeconds: age, core) {
                inspection.deliveredSeconds = runner.now
                try await deliver(evidence, to: node)
                break
            }
        } while runner.clock.now() < deadline && !inspection.isRetrying
        let latest = (worker: run.worker, state: inspection)
        runner.inspections.withLock { $0[run.key] = latest }
    }

    private func deliver(_ evidence: BackupEvidence, to node: PeerID) async throws(GD2Error) {
        let delivery = BackupEvidence.Delivery(worker: run.worker, evidence: evidence)
        let answers = await core.perform(BackupCalls.deliver, delivery, on: [node])
        if case .failure(let error) = answers[node] { throw error }
    }

    /// The volume that a backup mounts, or nil if it is gone.
    private func servingVolume() async throws(GD2Error) -> Volume? {
        guard case .snapshot(let id, _) = run.source else { return try await volume() }
        return try await BackupRestoration.find("\(id)", core)
    }

    private func describe(_ volume: Volume, in spec: inout BackupSpec) async throws(GD2Error) {
        (spec.host, spec.origin) = ("\(volume.name)", "\(volume.id)")
        spec.tags = BackupShape(of: volume).tags.merging(["source": "live"]) { $1 }
        guard let serving = try await servingVolume() else {
            throw GD2Error(.notFound, "snapshot \(run.snapshotName) is no longer active")
        }
        spec.evidence = await BackupInspection(serving, core).evidence
        if case .snapshot(_, let seconds) = run.source {
            (spec.mount, spec.takenSeconds) = (BackupSpec.Mount(serving, of: volume), seconds)
            spec.tags["source"] = "snapshot"
        }
        let (limits, problem) = try await quota(of: volume)
        spec.definition = VolumeDefinition(
            volume, bricks: volume.topology.allBricks.map(core.name(of:)), quota: limits)
        spec.definition?.quotaProblem = problem
    }

    private func quota(of volume: Volume) async throws(GD2Error)
        -> ([QuotaLimits], problem: String?)
    {
        guard QuotaOption.isOn(volume) else { return ([], nil) }
        let list = LimitList(volume, core)
        var limits = try await list.records().filter { !$1.isEmpty }
        // A record has the path from when its limit was set. Only the quota daemon knows renames.
        var problem: String?
        do throws(GD2Error) {
            let usages = try await list.all()
            // A restore would apply the limit of a deleted directory to a new one with its path.
            let existing = Set(usages.map(\.gfid))
            limits = limits.filter { existing.contains($0.key) }
            for usage in usages { limits[usage.gfid]?.path = usage.path }
            // While it starts, the daemon responds as if every directory had been deleted.
            if !usages.isEmpty, usages.allSatisfy({ $0.size == nil }) {
                problem = "the quota daemon could not find any directory that has a quota limit"
            }
        } catch { problem = String(error.message.prefix(200)) }
        return (limits.values.sorted { $0.path < $1.path }, problem)
    }
}

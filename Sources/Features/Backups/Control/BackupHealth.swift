import Feature
import FeatureAPI
import FeatureModel
import Formats
import GD2Error
import GlusterModel

extension ControlPart {
    static let backups = ControlPart(
        .backups, dependents: BackupDependents(), credentials: BackupCredentials(),
        routes: BackupTargetRoutes.all + BackupRoutes.all,
        reconcilers: [BackupScheduler().reconciler],
        workflows: BackupRun.Operation.allCases.map(BackupRunner.shared.workflow),
        checks: [BackupHealth.healthCheck])
}

enum BackupHealth {
    static let healthCheck = HealthCheck(
        "backups",
        codes: ["BACKUP_FAILED", "BACKUP_OVERDUE", "BACKUP_RETENTION_HELD", "BACKUP_TARGET_LOST"],
        examine: BackupHealth.examine)

    @Sendable static func examine(_ core: any VolumeCore) async throws(GD2Error) -> [FeatureFinding]
    {
        // Read before decoding, so that a failed read is not reported as a damaged record.
        let plans = try await core.settings(BackupPlan.table.name)
        let targets = try await core.settings(BackupTarget.table.name)
        guard !plans.isEmpty || !targets.isEmpty else { return [] }
        let runs = try await core.settings(BackupRun.table.name)
        let records: BackupRecords
        do throws(GD2Error) {
            records = try BackupRecords(
                targets: BackupTarget.table.decode(targets), plans: BackupPlan.table.decode(plans),
                runs: BackupRun.table.decode(runs))
        } catch {
            return finding(
                code: "BACKUP_FAILED", isError: true, nil,
                why: "backups cannot run: \(error.message)",
                next: "repair or delete the damaged record in etcd",
                command: "glustercli backup status"
            ).map { $0.with(CheckGap(isClusterWide: true)) }
        }
        let peers = try await core.allPeers()
        let lost = records.targets.filter { $0.value.hasNoNode(among: peers) }
        var all: [FeatureFinding] = lost.values.sorted { $0.name < $1.name }.flatMap { target in
            finding(
                code: "BACKUP_TARGET_LOST", isError: true, nil,
                why: "all nodes that used backup target \(target.name) were removed, so no backup "
                    + "to it can run",
                next: "make \(target.url) available on another node and assign that node; if the "
                    + "backups are gone, run glustercli backup schedule delete for each "
                    + "schedule, then glustercli backup target delete \(target.name)",
                command: target.moveCommand)
        }
        for (plan, volume) in try await records.existingPlans(core) where lost[plan.target] == nil {
            all += findings(of: plan, volume, records, now: .unixSeconds)
        }
        // A finding is identified by its code and volume.
        let groups = Dictionary(grouping: all) { "\($0.code) \($0.volume) \($0.isClusterWide)" }
        return groups.values.map { same in
            var merged = same.first(where: \.isError) ?? same[0]
            merged.why = same.map(\.why).joined(separator: "; ")
            return merged
        }
    }

    static func findings(
        of plan: BackupPlan, _ volume: Volume?, _ records: BackupRecords, now: Int64
    ) -> [FeatureFinding] {
        func age(_ what: String, _ seconds: Int64?) -> String {
            seconds.map { "the last good \(what) is \(max(0, now - $0).durationText) old" }
                ?? "there is no good \(what)"
        }
        let ages =
            "\(age("backup", plan.good?.seconds)), and "
            + "\(age("drill (test restore)", plan.drill?.seconds))"
        let place = (volume == nil ? "of the store " : "") + "(target \(plan.target))"
        let arguments = "\(volume?.name.description ?? "--store") --target \(plan.target)"
        let commands: [BackupRun.Operation: String] = [
            .backup: "create \(arguments)", .drill: "drill \(arguments)",
            .prune: "prune \(plan.target)",
        ]
        let isPaused = plan.schedule != nil && volume.pausesBackups
        let failures = plan.failures(records).filter { !isPaused || $0.0 != .backup }
        var all = failures.flatMap { operation, outcome in
            finding(
                code: "BACKUP_FAILED", isError: operation != .prune, volume,
                why: "the last \(operation) \(place) failed: \(outcome.text); \(ages)",
                next: outcome.next ?? "fix the cause, then run the \(operation) again",
                command: outcome.command ?? "glustercli backup \(commands[operation] ?? "")")
        }
        let late: [(BackupRun.Operation, Bool)] = [
            (.backup, !isPaused && plan.isBackupOverdue(at: now)),
            (.drill, plan.isDrillOverdue(at: now)),
        ]
        for (operation, isLate) in late
        where isLate && !failures.contains(where: { $0.0 == operation }) {
            all += finding(
                code: "BACKUP_OVERDUE", isError: operation == .backup, volume,
                why: "the \(operation) \(place) is overdue: \(ages)",
                next: "check whether a slow job is delaying the \(operation) "
                    + "(see glustercli job list), or start the \(operation) now",
                command: "glustercli backup \(commands[operation] ?? "")")
        }
        if let volume, let seconds = plan.dropSeconds, plan.schedule?.spec.keep != nil {
            all += finding(
                code: "BACKUP_RETENTION_HELD", isError: false, volume,
                why: "no backups \(place) expire, because the backup from \(seconds.utcText) has "
                    + "far fewer files or bytes than an earlier backup",
                next: "restore any files that were lost, then confirm the drop",
                command: "glustercli backup prune \(plan.target) --confirm-drop \(volume.name)")
        }
        return all + heldRetention(of: plan, volume, place: place, arguments: arguments)
    }

    private static func heldRetention(
        of plan: BackupPlan, _ volume: Volume?, place: String, arguments: String
    ) -> [FeatureFinding] {
        guard let spec = plan.schedule?.spec, let newer = plan.schedule?.newerKeep else {
            return []
        }
        var command = ["glustercli backup schedule set \(arguments) --every \(spec.every)"]
        if let at = spec.at { command.append("--at \(at)") }
        if let zone = spec.timeZone { command.append("--time-zone \(zone)") }
        if let drills = spec.drillEvery { command.append("--drill-every \(drills)") }
        if let limit = spec.limit { command.append("--limit \(limit)") }
        let stored = (spec.keep?.flags ?? []).joined(separator: " ")
        return finding(
            code: "BACKUP_RETENTION_HELD", isError: false, volume,
            why: "no backups \(place) expire, because the stored retention (\(stored)) would "
                + "delete backups that a newer retention kept",
            next: "set the schedule again with the --keep flags that you want; "
                + "this command returns to the newer retention",
            command: (command + newer.flags).joined(separator: " "))
    }

    private static func finding(
        code: String, isError: Bool, _ volume: Volume?, why: String, next: String, command: String
    ) -> [FeatureFinding] {
        guard let name = volume?.name ?? (try? VolumeName(validating: "store")) else { return [] }
        var finding = FeatureFinding(
            code: code, isError: isError, volume: name, why: why, next: next, command: command)
        finding.isClusterWide = volume == nil
        return [finding]
    }
}

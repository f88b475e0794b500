import Feature
import FeatureModel
import Formats
import GD2Error
import GlusterModel

extension ControlPart {
    static let backups = ControlPart(
        .backups, dependents: nil, routes: BackupTargetRoutes.all + BackupRoutes.all,
        reconcilers: [BackupScheduler().reconciler],
        workflows: BackupRun.Operation.allCases.map(BackupRunner.shared.workflow),
        checks: [BackupHealth.healthCheck])
}

enum BackupHealth {
    static let healthCheck = HealthCheck(
        "backups", codes: ["BACKUP_FAILED", "BACKUP_OVERDUE"], examine: BackupHealth.examine)

    @Sendable static func examine(_ core: any VolumeCore) async throws(GD2Error) -> [FeatureFinding]
    {
        // Read before decoding, so that a failed read is not reported as a damaged record.
        let plans = try await core.settings(BackupPlan.table.name)
        guard !plans.isEmpty else { return [] }
        let targets = try await core.settings(BackupTarget.table.name)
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
        var all: [FeatureFinding] = []
        for (plan, volume) in try await records.existingPlans(core) {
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
        let failures = plan.failures(records)
        var all = failures.flatMap { operation, outcome in
            finding(
                code: "BACKUP_FAILED", isError: operation != .prune, volume,
                why: "the last \(operation) \(place) failed: \(outcome.text); \(ages)",
                next: outcome.next ?? "fix the cause, then run the \(operation) again",
                command: outcome.command ?? "glustercli backup \(commands[operation] ?? "")")
        }
        let late: [(BackupRun.Operation, Bool)] = [
            (.backup, plan.isBackupOverdue(at: now)), (.drill, plan.isDrillOverdue(at: now)),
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
        return all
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

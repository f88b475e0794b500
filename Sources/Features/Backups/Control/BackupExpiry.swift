import Feature
import FeatureAPI
import FeatureModel
import GD2Error
import GlusterModel
import RESTAPI

/// Finds the backups that retention would delete, for dry runs. The worker selects them with the
/// same code as in a prune.
struct BackupExpiry {
    let target: BackupTarget
    let core: any VolumeCore

    /// Returns what the prune after the plan's next backup would delete. A failed drill or a
    /// sharp drop only delays these losses.
    func losses(after plan: BackupPlan, now: Int64) async -> [PendingChange] {
        guard let keep = plan.schedule?.spec.keep else { return [] }
        guard let origin = plan.volume?.description ?? plan.good?.origin else {
            return [unknown("no backup of the store to this target is on record")]
        }
        var policy = BackupSpec.Policy(GoodBackup(run: "", origin: origin, seconds: 0), keep: keep)
        policy.confirmedDropSeconds = plan.dropSeconds ?? plan.confirmedDropSeconds
        policy.nextSeconds = max(now, plan.backupDue(at: now) ?? now)
        return await losses(under: [policy])
    }

    /// A target that cannot be read counts as a loss, because the real change does not fail.
    func losses(under policies: [BackupSpec.Policy]) async -> [PendingChange] {
        guard !policies.isEmpty else { return [] }
        var spec = BackupSpec(.list, target)
        spec.policies = policies
        let nodes = BackupNodes(target: target, core: core)
        do throws(GD2Error) {
            let node = try await nodes.choose()
            return losses(in: try await nodes.call(spec, on: node))
        } catch { return [unknown(error.message)] }
    }

    func losses(in report: BackupReport) -> [PendingChange] {
        guard let entries = report.expiring else {
            return [unknown("a node runs an older version of gd2")]
        }
        return entries.map { entry -> PendingChange in
            let info = entry.info(in: target)
            let subject = info.volume.map { "volume \($0)" } ?? "the store"
            return PendingChange.loss(
                of: "backup/\(target.name)/\(info.id)",
                "backup \(info.id) of \(subject) from \(info.time) would expire and be deleted")
        }
    }

    private func unknown(_ cause: String) -> PendingChange {
        PendingChange.loss(
            of: "backup/\(target.name)",
            "cannot determine which backups in target \(target.name) would be deleted: \(cause)")
    }
}

extension BackupPlan {
    /// For dry runs: a note if a failed drill has suspended retention.
    var heldExpiryNotes: [String] {
        guard schedule?.spec.keep != nil, drillFailure != nil else { return [] }
        return [
            "the last drill (test restore) failed, so expired backups are kept until one passes"
        ]
    }

    /// For the dry run of a backup, which does not read the target.
    var expiryNotes: [String] {
        guard schedule?.spec.keep != nil, drillFailure == nil else { return heldExpiryNotes }
        let command = "glustercli backup prune \(target) --dry-run"
        return [
            "a prune would follow and delete expired backups, including any that the new backup "
                + "displaces; to list those that have already expired, run \(command)"
        ]
    }
}

import FeatureModel
import GlusterModel

extension BackupRecords {
    /// Stores what a drill has found, and returns its outcome. A drill reads only samples, so a
    /// pass does not disprove an earlier failure.
    mutating func recordDrill(_ run: BackupRun, _ found: DrillFindings?, _ outcome: BackupOutcome)
        -> BackupOutcome
    {
        guard run.operation == .drill, run.stop == nil, var target = targets[run.target] else {
            return outcome
        }
        if let part = found?.passed {
            (target.checkedPart, target.checkedSeconds) = (part, outcome.seconds)
            if target.damage?.part == part { target.damage = nil }
        }
        if let part = found?.damaged {
            let isOnlyPart = (target.damage?.part ?? part) == part
            target.damage = RepositoryDamage(part: isOnlyPart ? part : .whole, failure: outcome)
        }
        targets[run.target] = target
        let plan = self[run.volume, run.target]
        if let backup = found?.incompleteRun {
            plans[plan.key]?.omission = BackupOmission(run: backup, failure: outcome)
        }
        let omission = plan.omission?.run == plan.good?.run ? plan.omission : nil
        guard outcome.state == .done, var known = target.damage?.failure ?? omission?.failure else {
            return outcome
        }
        known.seconds = outcome.seconds
        return known
    }
}

extension BackupTarget {
    /// Whether a scheduled drill also checks the repository. The volumes of a target share one
    /// check a day. Failed drills are retried often, so a damaged part is read only once a week.
    func isCheckDue(at now: Int64) -> Bool {
        let day: Int64 = 86_400
        if let damage { return now - damage.failure.seconds >= 7 * day }
        return now - (checkedSeconds ?? 0) >= day
    }
}

import FeatureAPI
import FeatureModel

extension BackupRetention {
    /// A backup's `keep` tag, for `newer_keep` in catalog.py. restic splits tags at commas.
    var tag: String {
        counts.isEmpty ? "all" : counts.map { "\($0.period):\($0.count)" }.joined(separator: "+")
    }

    var flags: [String] { counts.map { "--keep-\($0.period) \($0.count)" } }
}

extension BackupPlan {
    /// `SKEW_SECONDS` in catalog.py.
    private static let skewSeconds: Int64 = 300

    mutating func replaceSchedule(with new: Schedule, now: Int64) {
        var new = new
        // The last backup must not count as newer because its node's clock is ahead.
        new.confirmedSeconds = max(now, min(good?.seconds ?? 0, now + Self.skewSeconds))
        if let old = schedule {
            // Repeating the command must neither start a backup nor hide that one is overdue.
            new.sinceSeconds = min(old.sinceSeconds, new.sinceSeconds)
            if old.spec.keep == new.spec.keep, old.newerKeep == nil {
                new.confirmedSeconds = old.confirmedSeconds
            }
        }
        schedule = new
    }

    /// One warning for each rule of `old` that the schedule omits. Without any rule, nothing
    /// expires.
    func droppedRules(of old: Schedule?) -> [String] {
        guard let keep = schedule?.spec.keep, let before = old?.spec.keep else { return [] }
        let periods = keep.counts.map(\.period)
        return before.counts.filter { !periods.contains($0.period) }.map {
            "the new schedule drops --keep-\($0.period) \($0.count), so the next prune deletes the "
                + "backups that only this rule keeps; to keep them, repeat the command "
                + "with that flag"
        }
    }
}

extension BackupRecords {
    /// Records which of the target's policies a prune has skipped (``BackupReport/held``).
    mutating func hold(_ held: [String: BackupRetention], in target: String) {
        let changed = plans.values.filter { plan in
            guard plan.target == target, let schedule = plan.schedule else { return false }
            return schedule.newerKeep != held[plan.good?.origin ?? ""]
        }
        for plan in changed.prefix(BackupLimits.plansPerWrite) {
            plans[plan.key]?.schedule?.newerKeep = held[plan.good?.origin ?? ""]
        }
    }
}

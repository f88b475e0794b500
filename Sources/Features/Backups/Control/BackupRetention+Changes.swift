import FeatureAPI
import FeatureModel
import GlusterModel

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

    /// The `origin` tag of the plan's backups.
    var origin: String { good?.origin ?? volume?.description ?? "" }

    /// Older versions recorded only the number of files.
    var expectedTotals: BackupTotals { baseline ?? BackupTotals(files: good?.files ?? 0, size: 0) }

    mutating func recordTotals(of outcome: BackupOutcome, startedAt seconds: Int64) {
        guard let saved = outcome.saved else { return }
        let old = outcome.isDoubtful ? expectedTotals : saved
        baseline = BackupTotals(files: max(old.files, saved.files), size: max(old.size, saved.size))
        if saved.isFull == true { fullSeconds = seconds }
        if saved.hasDropped == true { dropSeconds = outcome.good?.seconds }
    }

    /// Covers only the backups that have finished, not one that is running.
    mutating func confirmDrop() {
        confirmedDropSeconds = max(good?.seconds ?? 0, dropSeconds ?? 0, confirmedDropSeconds ?? 0)
        dropSeconds = nil
    }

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
    mutating func hold(
        _ held: [String: BackupRetention], drops: [String: Int64]? = nil, in target: String
    ) {
        let changed = plans.values.compactMap { old -> BackupPlan? in
            var plan = old
            plan.schedule?.newerKeep = held[old.origin]
            plan.dropSeconds = drops?[old.origin] ?? old.dropSeconds
            return old.target == target && plan != old ? plan : nil
        }
        for plan in changed.prefix(BackupLimits.plansPerWrite) { plans[plan.key] = plan }
    }
}

import GlusterModel

/// The failed attempts to replace a brick.
struct RebuildRefusal: Hashable, Sendable {
    private(set) var count = 0
    private(set) var message = ""
    private(set) var retryAt = Duration.zero

    var isPersistent: Bool { count >= RepairLimits.refusalsTolerated }

    mutating func add(_ message: String, at now: Duration) {
        let pause = RepairLimits.firstRetry * (1 << min(count, 10))
        (count, self.message) = (count + 1, message)
        retryAt = now + min(pause, RepairLimits.longestRetry)
    }
}

/// The brick to rebuild now, and the reason if the repair cannot continue.
struct RepairDecision: Sendable {
    private(set) var next: RebuildPlan.Item?
    private(set) var stop: RepairRecord.Stop?

    init() {}

    /// `healing` is the number of rebuilds in progress, and `atOnce` its limit.
    init(
        _ plan: RebuildPlan, expired: Set<FailedPart>, healing: Int, atOnce: Int,
        refusals: [BrickID: RebuildRefusal], now: Duration
    ) {
        // A node is fenced only after its own delay, even to replace a brick on another node. A
        // brick that is being reset is left to the administrator.
        let due = plan.items.filter { item in
            expired.contains(item.failure) && item.fence.allSatisfy { expired.contains(.node($0)) }
                && item.volume.head.resetting?.contains(item.brick.index) != true
        }
        guard let first = due.first else { return }
        if let blocker = plan.blocker {
            stop = RepairRecord.Stop(blocker: blocker, volume: first.volume.id)
            return
        }
        let ready = due.filter { $0.blocker == nil }.map {
            (item: $0, refusal: refusals[$0.brick.id] ?? RebuildRefusal())
        }
        if healing < atOnce {
            let allowed = ready.filter { $0.refusal.retryAt <= now }
            let urgent = allowed.first { !$0.refusal.isPersistent }
            next = (urgent ?? allowed.min { $0.refusal.retryAt < $1.refusal.retryAt })?.item
        }
        guard healing == 0, ready.allSatisfy(\.refusal.isPersistent) else { return }
        // Prefer a cause whose removal lets the repair continue.
        let item = due.first { $0.brick.space != nil && $0.blocker?.kind != .noCopy } ?? first
        stop = RepairRecord.Stop(
            blocker: item.blocker ?? .refused(refusals[item.brick.id]?.message ?? ""),
            volume: item.volume.id)
    }
}

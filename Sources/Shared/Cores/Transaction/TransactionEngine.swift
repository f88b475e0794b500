public import GlusterModel

/// What happened to a transaction.
public enum TransactionEvent: Hashable, Sendable {
    /// The record of the last `journal` or `handOver` is in the store.
    case journaled
    case stepDone(step: Int)
    /// All steps of `runTogether` succeeded.
    case allDone
    /// `step` is the first one that failed. All others that ran with it have ended too.
    case stepFailed(step: Int, cause: Cause)
    case undone(step: Int)
    /// The next ``resume`` repeats it.
    case undoFailed(step: Int, cause: Cause)
    /// The node of an undo, or of a step after the commit, is down. It will do the step when it is
    /// back.
    case nodeAway(step: Int)
    case committed
    /// A user cancelled it. Sent instead of running the steps or the commit that the last effect
    /// asked for.
    case cancelled(cause: Cause)
    /// The commit's conditions didn't hold, so nothing was changed.
    case commitRefused(cause: Cause)
    /// The pause after `retryLater` is over. If it is unknown whether a write succeeded, create an
    /// engine from the stored record instead: the commit may have happened.
    case resume
}

/// The caller's next action. Each effect results in one event.
public enum TransactionEffect: Hashable, Sendable {
    /// Write the record, on condition that the lock is still held.
    case journal(TransactionRecord)
    case run(step: Int)
    /// Run them at the same time.
    case runTogether(steps: Range<Int>)
    case undo(step: Int)
    /// Write the record together with the cleanup that is deferred to a node.
    case handOver(PendingCleanup, TransactionRecord)
    /// Write the change and the record in one Txn, on condition that the lock is still held.
    case commit(TransactionRecord)
    /// Remove journal and lock in one write: everything is done or undone.
    case finish(Outcome)
    /// Nothing can be done right now. Send `resume` after a pause.
    case retryLater(cause: Cause)
}

public enum Outcome: Hashable, Sendable {
    case committed
    case undone(cause: Cause)
}

/// Decides what a transaction's coordinator does next, without I/O.
///
///     running(stage 0) → running(stage 1) → … → commit → committed(n) → … → finish
///        └── a step or the commit failed → undoing(n) → … → undoing(0) → finish
///
/// - The steps of one stage run together, and so do those after the commit. If one of the latter
///   fails, it and the following steps are retried one by one.
/// - If a node is down, its undo or post-commit step is deferred to it, so the job does not block.
/// - The journal names a phase before its steps begin. It isn't written before the commit and the
///   finish, which write it themselves.
/// - A new owner continues a committed transaction and undoes any other, since its client is gone.
public struct TransactionEngine: Hashable, Sendable {
    public private(set) var record: TransactionRecord
    /// Whether a write of the journal hasn't been confirmed yet.
    private var isJournaling = false
    /// Whether steps after the commit are still tried together, not one by one.
    private var isTogether = true

    public init(_ record: TransactionRecord) { self.record = record }

    /// The number of steps before the commit.
    private var stepsBeforeCommit: Int { record.steps.prefix { !$0.isAfterCommit }.count }

    /// The effects that start a new transaction.
    public mutating func begin() -> [TransactionEffect] { runStage(from: 0) }

    /// Runs the stage that begins with `step`, or commits if there is none.
    private mutating func runStage(from step: Int) -> [TransactionEffect] {
        guard step < stepsBeforeCommit else { return advance(.running(step: step)) }
        return advance(.running(step: record.group(of: step).upperBound - 1))
    }

    /// The first write also took the lock, which has this fence.
    public mutating func locked(by fence: FencingToken) { record.fence = fence }

    /// Returns the effects that resume the transaction under a new owner, which holds the lock with
    /// `fence`. `cause` is why an uncommitted transaction is undone.
    public mutating func takeOver(
        by owner: IncarnationID, fence: FencingToken, cause: Cause = .coordinatorLost
    ) -> [TransactionEffect] {
        record.owner = owner
        record.fence = fence
        switch record.phase {
        case .running(let step):
            return enter(.undoing(step: step, cause: cause))
        case .undoing, .committed: return enter(record.phase)
        }
    }

    public mutating func next(on event: TransactionEvent) -> [TransactionEffect] {
        switch (record.phase, event) {
        case (_, .journaled):
            guard isJournaling else { return [] }
            isJournaling = false
            return act()
        case (_, .resume): return enter(record.phase)
        case (.running(let step), .allDone): return runStage(from: step + 1)
        case (.running(let step), .stepFailed(_, let cause)):
            return enter(.undoing(step: step, cause: cause))
        case (.running(let step), .cancelled(let cause)):
            let begun = step < stepsBeforeCommit ? record.group(of: step).lowerBound : step
            return enter(.undoing(step: begun - 1, cause: cause))
        case (.running, .commitRefused(let cause)):
            return enter(.undoing(step: stepsBeforeCommit - 1, cause: cause))
        case (.running, .committed):
            record.phase = .committed(step: stepsBeforeCommit)
            return act()
        case (.undoing(let step, let cause), .undone(let done)) where done == step:
            return enter(.undoing(step: step - 1, cause: cause))
        case (.undoing(let step, _), .undoFailed(let failed, let cause)) where failed == step:
            return [.retryLater(cause: cause)]
        case (.committed(let step), .stepDone(let done)) where done == step:
            return advance(.committed(step: step + 1))
        case (.committed, .allDone): return advance(.committed(step: record.steps.count))
        case (.committed(let step), .stepFailed(let failed, _)) where isTogether:
            isTogether = false
            return enter(.committed(step: max(step, failed)))
        case (.committed(let step), .stepFailed(let failed, let cause)) where failed == step:
            return [.retryLater(cause: cause)]
        case (.undoing(let step, let cause), .nodeAway(let away)) where away == step:
            return handOver(step, then: .undoing(step: step - 1, cause: cause))
        case (.committed(let step), .nodeAway(let away)) where away == step:
            return handOver(step, then: .committed(step: step + 1))
        case (.running, _), (.undoing, _), (.committed, _): return []
        }
    }

    /// Writes a phase only if a step follows. Otherwise a new owner starts from the phase before,
    /// and undoes or repeats one step more, which is safe for every step.
    private mutating func advance(_ phase: Phase) -> [TransactionEffect] {
        switch phase {
        case .running(let step) where step >= stepsBeforeCommit: break
        case .committed(let step) where step >= record.steps.count: break
        case .running, .committed, .undoing: return enter(phase)
        }
        record.phase = phase
        return act()
    }

    private mutating func enter(_ phase: Phase) -> [TransactionEffect] {
        switch phase {
        case .undoing(let step, let cause):
            // A refused or skipped commit has nothing to undo.
            record.phase = .undoing(step: min(step, stepsBeforeCommit - 1), cause: cause)
        case .running, .committed: record.phase = phase
        }
        isJournaling = true
        return [.journal(record)]
    }

    /// Always writes the phase, because from here on only the node tracks the step.
    private mutating func handOver(_ step: Int, then phase: Phase) -> [TransactionEffect] {
        guard let left = PendingCleanup(of: record, step: step) else { return enter(record.phase) }
        record.phase = phase
        isJournaling = true
        return [.handOver(left, record)]
    }

    /// What the current phase needs, now that it is in the journal.
    private func act() -> [TransactionEffect] {
        switch record.phase {
        case .running(let step) where step < stepsBeforeCommit:
            return [.runTogether(steps: record.group(of: step))]
        case .running:
            var committed = record
            committed.phase = .committed(step: stepsBeforeCommit)
            return [.commit(committed)]
        case .undoing(let step, let cause):
            return step >= 0 ? [.undo(step: step)] : [.finish(.undone(cause: cause))]
        case .committed(let step) where step < record.steps.count:
            return isTogether
                ? [.runTogether(steps: step..<record.steps.count)] : [.run(step: step)]
        case .committed: return [.finish(.committed)]
        }
    }
}

import BrickAPI
import EventLoops
import GD2Error
import Traces
import Transaction

/// Tracks how long a cleanup step has been failing.
struct CleanUpTimer {
    private var step = -1
    private var began = Duration.zero

    /// Whether `step` has failed for long enough to be deferred to its node.
    mutating func isOver(_ step: Int, now: Duration) -> Bool {
        if step != self.step { (self.step, began) = (step, now) }
        return now - began >= Limits.cleanUpTimeout
    }
}

/// Runs steps on their nodes. Cleanup on an unreachable node is deferred until the node returns.
extension TransactionRunner {
    func run(
        _ number: Int, isUndo: Bool, _ record: TransactionRecord, journaled: Int64,
        _ timer: inout CleanUpTimer, _ lastCause: inout Cause?
    ) async -> TransactionEvent {
        let step = record.steps[number]
        let isCleaning = isUndo || step.isAfterCommit
        // Starts the clock before the first attempt, so that its duration counts.
        if isCleaning { _ = timer.isOver(number, now: clock.now()) }
        guard
            let failure = await failure(of: number, isUndo: isUndo, record, journaled: journaled)
        else {
            return isUndo ? .undone(step: number) : .stepDone(step: number)
        }
        let cause = Cause.failed(failure.code, failure.message, step: number)
        if isCleaning {
            var isAway = Self.isUnresponsive(failure.code) && timer.isOver(number, now: clock.now())
            if !isAway { isAway = await bricks.isAway(step.peer) }
            if isAway {
                lastCause = cause
                return .nodeAway(step: number)
            }
        }
        return isUndo
            ? .undoFailed(step: number, cause: cause) : .stepFailed(step: number, cause: cause)
    }

    /// Whether the client can wait for the result. After the commit, a step on an unresponsive node
    /// either succeeds or is deferred when `Limits.cleanUpTimeout` has passed.
    static func succeedsSoon(_ record: TransactionRecord, despite cause: Cause) -> Bool {
        guard case .committed = record.phase, case .failed(let code, _, _) = cause else {
            return false
        }
        return isUnresponsive(code)
    }

    private static func isUnresponsive(_ code: ErrorCode) -> Bool {
        code == .unavailable || code == .timedOut
    }

    /// Runs the steps concurrently, and waits for all of them even if one fails.
    func runTogether(
        _ numbers: Range<Int>, _ record: TransactionRecord, journaled: Int64
    ) async -> TransactionEvent {
        let failures = await withTaskGroup(of: (Int, GD2Error?).self) { group in
            for number in numbers {
                group.addTask {
                    let failure = await self.failure(
                        of: number, isUndo: false, record, journaled: journaled)
                    return (number, failure)
                }
            }
            return await group.reduce(into: [Int: GD2Error]()) { $0[$1.0] = $1.1 }
        }
        guard let (number, failure) = failures.min(by: { $0.key < $1.key }) else { return .allDone }
        return .stepFailed(
            step: number, cause: .failed(failure.code, failure.message, step: number))
    }

    /// Runs or rolls back a step. Returns the error, or nil on success.
    private func failure(
        of number: Int, isUndo: Bool, _ record: TransactionRecord, journaled: Int64
    ) async -> GD2Error? {
        let command = StepCommand(
            transaction: record.id, step: number, isUndo: isUndo, fence: record.fence,
            journaled: journaled)
        do {
            let step = record.steps[number]
            try await traced(step.name.rawValue) { try await bricks.run(command, on: step.peer) }
            pass(isUndo ? "rest-undone" : "rest-step-done")
            return nil
        } catch { return GD2Error(converting: error) }
    }
}

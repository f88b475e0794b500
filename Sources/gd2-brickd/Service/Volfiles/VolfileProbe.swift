import EventLoops
import GlusterRPC
import NIOCore

/// Checks whether a process is using its current volfiles (docs/internals/volfiles.md).
///
/// GlusterFS never acknowledges a volfile. It does keep the checksum of the last one that it
/// accepted, and logs a line when it fetches the same text again.
struct VolfileProbe: Sendable {
    enum Outcome: Hashable, Sendable {
        case accepted, needsRestart, unconfirmed
        case rejected(cause: String?, isFinal: Bool)
    }

    let logFile: String
    /// More than one for a process that is shared by several bricks.
    let volfiles: Int
    let deadline: ContinuousClock.Instant
    var clock: ServiceClock = .system
    /// Makes the process fetch its volfiles. Returns nil if gd2-pmap is unreachable.
    let refetch: @Sendable () async -> EventNotification.Refetch?

    func run() async -> Outcome {
        var (misses, wasQuiet) = (0, false)
        while ContinuousClock.now < deadline, !Task.isCancelled {
            guard let tail = await onDisk({ LogTail(logFile) }), let result = await refetch()
            else { break }
            switch result {
            case .needsRestart: return .needsRestart
            case .notFetched: try? await clock.sleep(Limits.confirmationWait)
            case .fetched:
                guard let log = await follow(tail) else { return .unconfirmed }
                if let error = log.error {
                    return .rejected(cause: error, isFinal: log.hasFailedGraph)
                }
                // Above log level INFO, the absence of errors is the only evidence. A process
                // cannot fetch while it is reconfiguring, so a second fetch shows that it has
                // finished (glusterfsd-mgmt.c, `volfile_lock`).
                if log == FetchLog(""), !wasQuiet {
                    wasQuiet = true
                    continue
                }
                if log.confirmations >= volfiles * log.notices { return .accepted }
                misses += 1
                if misses == Limits.confirmationTries {
                    return .rejected(cause: nil, isFinal: false)
                }
            }
        }
        return .unconfirmed
    }

    /// Reads until all volfiles are confirmed, or the process stops logging about them.
    private func follow(_ tail: LogTail) async -> FetchLog? {
        var (log, changed) = (FetchLog(""), ContinuousClock.now)
        repeat {
            guard (try? await clock.sleep(Limits.confirmationPoll)) != nil,
                let new = await onDisk({ tail.read().map(FetchLog.init) })
            else { return nil }
            if new != log { (log, changed) = (new, .now) }
            if log.confirmations >= volfiles * max(1, log.notices) { break }
        } while changed.duration(to: .now) < Limits.confirmationWait
        return log
    }

    private func onDisk<Value: Sendable>(_ body: @escaping @Sendable () -> Value?) async -> Value? {
        let left = max(ContinuousClock.now.duration(to: deadline), Limits.confirmationWait)
        return await blocking(within: TimeAmount(left), body) ?? nil
    }
}

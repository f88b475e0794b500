import EventLoops
import GD2Error
import GlusterModel
import Synchronization

/// Runs one check of a volume at a time. A check can take longer than a request, so a request that
/// follows closely on another waits for the same check.
final class SharedChecks: Sendable {
    typealias Outcome = Result<[Int], GD2Error>

    private final class Run: Sendable {
        let outcome = Mutex<Outcome?>(nil)
        let lastAwaited: Mutex<Duration>

        init(now: Duration) { lastAwaited = Mutex(now) }

        /// Requests pause while a brick is down, so an abandoned run may have missed an outage.
        func isAbandoned(at now: Duration) -> Bool {
            now - lastAwaited.withLock { $0 } > HealLimits.checkPause
        }
    }

    private let clock: ServiceClock
    private let runs = Mutex<[VolumeID: Run]>([:])

    init(clock: ServiceClock = .system) { self.clock = clock }

    /// Throws after ``HealLimits/reportTime``, and leaves the check running. `check` must have its
    /// own deadline.
    func counts(of volume: VolumeID, _ check: @escaping @Sendable () async -> Outcome)
        async throws(GD2Error) -> [Int]
    {
        let end = clock.now() + HealLimits.reportTime
        var joined: Run?
        repeat {
            joined = joined ?? join(volume, check)
            joined?.lastAwaited.withLock { $0 = clock.now() }
            if let outcome = joined?.outcome.withLock({ $0 }) {
                runs.withLock { if $0[volume] === joined { $0[volume] = nil } }
                return try outcome.get()
            }
            do { try await clock.sleep(HealLimits.readingPoll) } catch { break }
        } while clock.now() < end
        throw GD2Error(.timedOut, "glfsheal is still checking recently written files; try again")
    }

    /// Returns nil while an abandoned check is running.
    private func join(_ volume: VolumeID, _ check: @escaping @Sendable () async -> Outcome) -> Run?
    {
        let now = clock.now()
        return runs.withLock { runs in
            runs = runs.filter { _, run in
                !run.isAbandoned(at: now) || run.outcome.withLock { $0 == nil }
            }
            if let run = runs[volume] { return run.isAbandoned(at: now) ? nil : run }
            let run = Run(now: now)
            runs[volume] = run
            Task {
                let outcome = await check()
                run.outcome.withLock { $0 = outcome }
            }
            return run
        }
    }
}

import EventLoops
import GD2Error
import GlusterModel
import Synchronization

/// Runs one check of a volume at a time. A check can take longer than a request, so a request that
/// follows closely on another waits for the same check.
final class SharedChecks: Sendable {
    typealias Outcome = Result<[Int], GD2Error>
    /// Returns nil while the check is running. It is not called again after it has an outcome.
    typealias Probe = @Sendable () -> Outcome?

    private final class Run: Sendable {
        let state = Mutex<(probe: Probe?, outcome: Outcome?)>((nil, nil))
        let lastAwaited: Mutex<Duration>

        init(now: Duration) { lastAwaited = Mutex(now) }

        func outcome() -> Outcome? {
            state.withLock { state in
                if state.outcome == nil { state.outcome = state.probe?() }
                return state.outcome
            }
        }

        /// An abandoned run may have ended long ago, and missed later writes.
        func isAbandoned(at now: Duration) -> Bool {
            now - lastAwaited.withLock { $0 } > HealLimits.checkPause
        }
    }

    private let clock: ServiceClock
    private let runs = Mutex<[VolumeID: Run]>([:])

    init(clock: ServiceClock = .system) { self.clock = clock }

    /// Throws after ``HealLimits/reportTime``, and leaves the check running. The check must have
    /// its own deadline.
    func counts(of volume: VolumeID, start: () async -> Probe) async throws(GD2Error) -> [Int] {
        let end = clock.now() + HealLimits.reportTime
        var joined: Run?
        repeat {
            if joined == nil { joined = await join(volume, start) }
            joined?.lastAwaited.withLock { $0 = clock.now() }
            if let outcome = joined?.outcome() {
                runs.withLock { if $0[volume] === joined { $0[volume] = nil } }
                return try outcome.get()
            }
            do { try await clock.sleep(HealLimits.readingPoll) } catch { break }
        } while clock.now() < end
        throw GD2Error(
            .timedOut,
            "glfsheal is still checking recently written files; pause the clients' writes, and "
                + "try again")
    }

    /// Returns nil while an abandoned check is running.
    private func join(_ volume: VolumeID, _ start: () async -> Probe) async -> Run? {
        let now = clock.now()
        let new = Run(now: now)
        let run = runs.withLock { (runs: inout [VolumeID: Run]) -> Run in
            runs = runs.filter { !$1.isAbandoned(at: now) || $1.outcome() == nil }
            if let run = runs[volume] { return run }
            runs[volume] = new
            return new
        }
        if run === new {
            let probe = await start()
            run.state.withLock { $0.probe = probe }
        }
        return run.isAbandoned(at: now) ? nil : run
    }
}

import FoundationEssentials

/// The time as a service reads it. A simulation passes its own.
public struct ServiceClock: Sendable {
    /// The time since some moment in the past. It never goes back.
    public var now: @Sendable () -> Duration
    /// Unix time, which an administrator or another server may set back.
    public var unixMs: @Sendable () -> Int64
    /// Throws only if the task is cancelled.
    public var sleep: @Sendable (Duration) async throws -> Void
    /// Runs something after a while, and returns what cancels that.
    public var after: @Sendable (Duration, @escaping @Sendable () -> Void) -> @Sendable () -> Void =
        { LoopTimer(after: $0, $1).cancel }
    /// A simulation has one thread.
    public var hasEventLoops = true

    public init(
        now: @escaping @Sendable () -> Duration, unixMs: @escaping @Sendable () -> Int64,
        sleep: @escaping @Sendable (Duration) async throws -> Void
    ) {
        self.now = now
        self.unixMs = unixMs
        self.sleep = sleep
    }

    /// Runs `body` on the process's event loop, if there is one.
    public func onLoop(_ body: () async -> Void) async {
        if hasEventLoops { await onEventLoop(body) } else { await body() }
    }

    /// Sleeps for up to `period`, and wakes together with other regular checks. As
    /// ``Tick/next(every:offset:skipping:while:)``, but a simulation skips nothing.
    public func tick(
        every period: Duration, skipping skips: Int, while isIdle: @escaping @Sendable () -> Bool
    ) async throws {
        guard hasEventLoops else { return try await sleep(period) }
        try await Tick.next(every: period, skipping: skips, while: isIdle)
    }

    private static let start = ContinuousClock.now

    /// The machine's own clocks.
    public static let system = ServiceClock(
        now: { ContinuousClock.now - start },
        unixMs: { Int64(Date().timeIntervalSince1970 * 1_000) },
        sleep: { try await Task.sleep(for: $0) })
}

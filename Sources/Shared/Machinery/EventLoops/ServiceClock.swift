import FoundationEssentials

/// The clock that a service uses. Simulations inject their own.
public struct ServiceClock: Sendable {
    /// Monotonic time since an arbitrary point in the past.
    public var now: @Sendable () -> Duration
    /// Unix time. It can jump backward when an administrator or a time server sets the clock.
    public var unixMs: @Sendable () -> Int64
    /// Throws only if the task is cancelled.
    public var sleep: @Sendable (Duration) async throws -> Void
    /// Runs a closure after a delay, and returns a closure that cancels it.
    public var after: @Sendable (Duration, @escaping @Sendable () -> Void) -> @Sendable () -> Void =
        { LoopTimer(after: $0, $1).cancel }
    /// False in a simulation, which runs on a single thread.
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

    /// Sleeps for up to `period`, and wakes together with other periodic checks. Like
    /// ``Tick/next(every:offset:skipping:while:)``, except that a simulation never skips a tick.
    public func tick(
        every period: Duration, skipping skips: Int, while isIdle: @escaping @Sendable () -> Bool
    ) async throws {
        guard hasEventLoops else { return try await sleep(period) }
        try await Tick.next(every: period, skipping: skips, while: isIdle)
    }

    private static let start = ContinuousClock.now

    /// The system clock.
    public static let system = ServiceClock(
        now: { ContinuousClock.now - start },
        unixMs: { Int64(Date().timeIntervalSince1970 * 1_000) },
        sleep: { try await Task.sleep(for: $0) })
}

import FoundationEssentials
import NIOCore
import NIOPosix
import Synchronization

/// Timers that fire together. In an idle process, the wake-up itself costs more CPU time than the
/// work that follows it (docs/architecture.md).
public struct Tick: Hashable, Sendable {
    private struct Sleeper {
        let wake: AsyncStream<Void>.Continuation
        let isIdle: @Sendable () -> Bool
        var skips: Int
    }

    /// A timer can fire slightly early by the wall clock. Within this margin, it counts as the
    /// tick.
    private static let earlySeconds = 0.01
    /// Contains an entry for each tick whose timer is running.
    private static let sleepers = Mutex<[Tick: [Sleeper]]>([:])

    private let period: Duration
    private let offset: Duration

    /// Sleeps until `offset` after the wall clock's next multiple of `period`.
    ///
    /// Skips up to `skips` ticks while `isIdle` returns true. `isIdle` is called on the event loop,
    /// so it must be fast.
    public static func next(
        every period: Duration, offset: Duration = .zero, skipping skips: Int = 0,
        while isIdle: @escaping @Sendable () -> Bool = { true }
    ) async throws {
        let tick = Tick(period: period, offset: offset)
        let (end, wake) = AsyncStream.makeStream(of: Void.self)
        let sleeper = Sleeper(wake: wake, isIdle: isIdle, skips: skips)
        let isFirst = sleepers.withLock { sleepers in
            defer { sleepers[tick, default: []].append(sleeper) }
            return sleepers[tick] == nil
        }
        if isFirst { tick.start() }
        for await _ in end {}
        try Task.checkCancellation()
    }

    /// How long ``next(every:offset:skipping:while:)`` would sleep.
    public static func wait(every period: Duration, offset: Duration) -> Duration {
        let now = Date().timeIntervalSince1970 - offset / .seconds(1)
        let passed = (now + Self.earlySeconds).truncatingRemainder(dividingBy: period / .seconds(1))
        return period - .seconds(passed - Self.earlySeconds)
    }

    /// The event loop sets the next timer while it is awake, because the callers will sleep again.
    private func start() {
        let wait = TimeAmount(Self.wait(every: period, offset: offset))
        MultiThreadedEventLoopGroup.singleton.next().scheduleTask(in: wait) { fire() }
    }

    private func fire() {
        let due = Self.sleepers.withLock { sleepers in
            let due = sleepers[self] ?? []
            sleepers[self] = due.isEmpty ? nil : []
            return due
        }
        if !due.isEmpty { start() }
        for var sleeper in due {
            guard sleeper.skips > 0, sleeper.isIdle() else {
                sleeper.wake.finish()
                continue
            }
            sleeper.skips -= 1
            Self.sleepers.withLock { [sleeper] in $0[self, default: []].append(sleeper) }
        }
    }
}

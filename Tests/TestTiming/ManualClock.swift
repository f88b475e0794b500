public import EventLoops
import Synchronization
public import Testing

/// A clock that moves only when the test advances it, so a busy host can't make a timeout expire.
public final class ManualClock: Sendable {
    private struct Timer {
        var length: Duration
        var deadline: Duration
        var fire: @Sendable () -> Void
    }

    private struct State {
        var now = Duration.zero
        var timers: [Int: Timer] = [:]
        var nextID = 0
        var cancelled: Set<Duration> = []
    }

    private let state = Mutex(State())
    private let skipped: Set<Duration>

    /// A sleep of one of the lengths in `skipping` advances the clock and returns. Use it for the
    /// pause of a retry loop that has a deadline: the loop then runs to its end without delay.
    public init(skipping: Set<Duration> = []) { skipped = skipping }

    public var now: Duration { state.withLock { $0.now } }

    /// The lengths of the sleeps and timers that are running.
    public var pending: [Duration] { state.withLock { $0.timers.values.map(\.length) } }

    /// The lengths of the sleeps and timers that were cancelled before their deadline.
    public var cancelled: Set<Duration> { state.withLock { $0.cancelled } }

    /// This clock, for the code under test. `tick` still follows the system clock.
    public var service: ServiceClock {
        var clock = ServiceClock(
            now: { self.now }, unixMs: { Int64(self.now / .milliseconds(1)) },
            sleep: { try await self.sleep(for: $0) })
        clock.after = { self.after($0, $1) }
        return clock
    }

    /// The system clock with this clock's timers. Background loops run in real time, but a timeout
    /// that uses `after` expires only when the test advances this clock.
    public var timersOnly: ServiceClock {
        var clock = ServiceClock.system
        clock.after = { self.after($0, $1) }
        return clock
    }

    /// Fires the timers that become due, earliest first.
    public func advance(by duration: Duration) {
        let due = state.withLock { state in
            state.now += duration
            let now = state.now
            let due = state.timers.filter { $0.value.deadline <= now }
            for id in due.keys { state.timers[id] = nil }
            return due.values.sorted { $0.deadline < $1.deadline }
        }
        for timer in due { timer.fire() }
    }

    /// Waits until a sleep or timer of `length` runs. Call it before ``advance(by:)``: a timer
    /// that starts later counts from the new time.
    public func untilPending(
        _ length: Duration, sourceLocation: SourceLocation = #_sourceLocation
    ) async throws {
        try await until("a timer of \(length) starts", sourceLocation: sourceLocation) {
            self.pending.contains(length)
        }
    }

    public func sleep(for duration: Duration) async throws {
        if skipped.contains(duration) {
            advance(by: duration)
            await Task.yield()
        } else {
            let (end, wake) = AsyncStream.makeStream(of: Void.self)
            let cancel = after(duration) { wake.finish() }
            for await _ in end {}
            cancel()
        }
        try Task.checkCancellation()
    }

    private func after(
        _ length: Duration, _ fire: @escaping @Sendable () -> Void
    ) -> @Sendable () -> Void {
        // Already due. It fires on another thread, because the caller may hold a lock.
        guard length > .zero else { return ServiceClock.system.after(.zero, fire) }
        let id = state.withLock { state in
            state.nextID += 1
            let timer = Timer(length: length, deadline: state.now + length, fire: fire)
            state.timers[state.nextID] = timer
            return state.nextID
        }
        return {
            self.state.withLock { state in
                if state.timers.removeValue(forKey: id) != nil { state.cancelled.insert(length) }
            }
        }
    }
}

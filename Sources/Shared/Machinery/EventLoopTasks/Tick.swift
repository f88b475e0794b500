import FoundationEssentials
import NIOCore
import NIOPosix
import Synchronization

/// Timers that fire together. An idle program pays for each wake-up, and little for what it does
/// once it is awake (docs/decisions/threads.md).
public struct Tick: Hashable, Sendable {
    /// A timer may fire a little early by the wall clock. That was the tick.
    private static let earlySeconds = 0.01
    /// Has each tick whose timer runs.
    private static let sleepers = Mutex<[Tick: [AsyncStream<Void>.Continuation]]>([:])

    private let period: Duration
    private let offset: Duration

    /// Sleeps until `offset` after the wall clock's next multiple of `period`.
    public static func next(every period: Duration, offset: Duration = .zero) async throws {
        let tick = Tick(period: period, offset: offset)
        let (end, wake) = AsyncStream.makeStream(of: Void.self)
        let isFirst = sleepers.withLock { sleepers in
            defer { sleepers[tick, default: []].append(wake) }
            return sleepers[tick] == nil
        }
        if isFirst { tick.start() }
        for await _ in end {}
        try Task.checkCancellation()
    }

    /// The loop sets the next timer while it is awake, since the sleepers will be back.
    private func start() {
        let now = Date().timeIntervalSince1970 - offset / .seconds(1)
        let passed = (now + Self.earlySeconds).truncatingRemainder(dividingBy: period / .seconds(1))
        let wait = TimeAmount(period - .seconds(passed - Self.earlySeconds))
        MultiThreadedEventLoopGroup.singleton.next().scheduleTask(in: wait) {
            let woken = Self.sleepers.withLock { sleepers in
                let woken = sleepers[self] ?? []
                sleepers[self] = woken.isEmpty ? nil : []
                return woken
            }
            if !woken.isEmpty { start() }
            for sleeper in woken { sleeper.finish() }
        }
    }
}

import FoundationEssentials

/// Timers that fire together. An idle program pays for each wake-up, and little for what it does
/// once it is awake (docs/decisions/threads.md).
public enum Tick {
    /// A timer may fire a little early by the wall clock. That was the tick.
    private static let earlySeconds = 0.01

    /// Sleeps until `offset` after the wall clock's next multiple of `period`.
    public static func next(every period: Duration, offset: Duration = .zero) async throws {
        let now = Date().timeIntervalSince1970 - offset / .seconds(1)
        let passed = (now + earlySeconds).truncatingRemainder(dividingBy: period / .seconds(1))
        try await Task.sleep(for: period - .seconds(passed - earlySeconds))
    }
}

import Testing

@testable import BrickService

@Suite struct TrendTests {
    private static let day: Int64 = 86_400

    /// One reading a minute. `busy` lists the minutes in which the self-heal daemon worked.
    private func progress(_ entries: [Int], busy: Set<Int> = [], healed: Set<Int> = [])
        -> HealProgress
    {
        var progress = HealProgress(.init(seconds: 0, entries: entries[0]))
        for minute in entries.indices.dropFirst() {
            progress.add(
                .init(
                    seconds: Int64(minute) * 60, entries: entries[minute],
                    hasHealedSample: healed.contains(minute),
                    wakeups: minute + 10_000 * busy.count { $0 <= minute }))
        }
        return progress
    }

    @Test func aBacklogThatDoesNotChangeIsIdle() {
        #expect(progress([5, 5, 6, 7]).idleSeconds == 180)
        #expect(progress([5, 5, 5, 5], busy: [2]).idleSeconds == 120)
    }

    @Test func healedEntriesAndLargeFilesAreProgress() {
        #expect(progress([5, 5, 5, 4]).idleSeconds == 0)
        #expect(progress([5, 5, 6, 7], healed: [3]).idleSeconds == 0)
        #expect(progress([1, 1, 1, 1], busy: [3]).idleSeconds == 0)
    }

    @Test func theEstimateStartsAtTheHighestCount() {
        #expect(progress([100, 1_000, 900, 800]).remainingSeconds == 480)
        #expect(progress([100, 1_000]).remainingSeconds == nil)
    }

    @Test func growthIsAveragedOverTheLastWeek() {
        var history = UsageHistory()
        let changed = [0, 599].map { history.record(["b": 0], at: $0) }
        #expect(changed == [true, false])
        #expect(history.bytesPerDay(of: "b", usedBytes: 5, at: 599) == nil)
        #expect(history.bytesPerDay(of: "b", usedBytes: 5, at: Self.day / 2) == 10)
        for number in 1...10 { _ = history.record(["b": 700], at: Int64(number) * Self.day) }
        #expect(history.bytesPerDay(of: "b", usedBytes: 0, at: 10 * Self.day) == -100)
    }

    @Test func samplesFromBeforeAClockResetAreDropped() {
        var history = UsageHistory()
        _ = history.record(["b": 900], at: 400 * Self.day)
        _ = history.record(["b": 0], at: 0)
        #expect(history.bytesPerDay(of: "b", usedBytes: 7, at: Self.day) == 7)
    }
}

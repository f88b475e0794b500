import EventLoops
import Synchronization
import TestTiming
import Testing

@Suite struct ManualClockTests {
    @Test func timersFireInOrderWhenDueUnlessCancelled() {
        let clock = ManualClock()
        let fired = Mutex<[Int]>([])
        let cancels = [3, 1, 2, 9].map { seconds in
            clock.service.after(.seconds(seconds)) { fired.withLock { $0.append(seconds) } }
        }
        cancels[2]()
        clock.advance(by: .seconds(3))
        #expect(fired.withLock { $0 } == [1, 3])
        #expect(clock.pending == [.seconds(9)] && clock.cancelled == [.seconds(2)])
    }

    @Test func sleepEndsByAdvanceOrCancellation() async throws {
        let clock = ManualClock()
        let short = Task { try await clock.sleep(for: .seconds(1)) }
        let long = Task { try await clock.sleep(for: .seconds(2)) }
        try await until { clock.pending.count == 2 }
        clock.advance(by: .seconds(1))
        try await short.value
        long.cancel()
        await #expect(throws: CancellationError.self) { try await long.value }
        #expect(clock.pending.isEmpty)
    }

    @Test func skippedSleepAdvancesTheClock() async throws {
        let clock = ManualClock(skipping: [.seconds(3_600)])
        try await clock.sleep(for: .seconds(3_600))
        #expect(clock.now == .seconds(3_600))
    }
}

import EventLoops
import Synchronization
import Testing

@Suite struct TickTests {
    /// Returns how often a sleeper is polled if it stays idle for `ticks` ticks.
    private func queries(idleFor ticks: Int) async throws -> Int {
        let requests = Atomic(0)
        try await Tick.next(every: .milliseconds(30), skipping: 5) {
            requests.add(1, ordering: .relaxed).newValue <= ticks
        }
        return requests.load(ordering: .relaxed)
    }

    @Test func sleepersOnOneTickWakeIndependently() async throws {
        async let busy = queries(idleFor: 0)
        async let late = queries(idleFor: 2)
        async let idle = queries(idleFor: 9)
        #expect(try await [busy, late, idle] == [1, 3, 5])
    }

    @Test func aCancelledSleeperDoesNotWaitForItsTick() async {
        let sleeper = Task { try await Tick.next(every: .seconds(1 << 30)) }
        sleeper.cancel()
        await #expect(throws: CancellationError.self) { try await sleeper.value }
    }
}

import Synchronization
import Testing

@testable import StoreService

@Suite struct ChangeSignalTests {
    /// Returns how many times a pause of four ticks checks for idleness. `step` receives the count
    /// so far.
    private static func queries(
        _ changes: ChangeSignal, since seen: Int = 0, step: @escaping @Sendable (Int) -> Bool
    ) async throws -> Int {
        let count = Mutex(0)
        try await changes.pause(every: .milliseconds(20), atMost: .milliseconds(80), since: seen) {
            step(
                count.withLock {
                    $0 += 1
                    return $0
                })
        }
        return count.withLock { $0 }
    }

    @Test func pauseLastsOnlyWhileIdle() async throws {
        #expect(try await Self.queries(ChangeSignal()) { _ in false } == 1)
        #expect(try await Self.queries(ChangeSignal()) { _ in true } == 4)
        #expect(try await Self.queries(ChangeSignal()) { $0 < 2 } == 2)
        let changes = ChangeSignal()
        let requests = try await Self.queries(changes) { number in
            if number == 2 { changes.happened() }
            return true
        }
        #expect(requests == 2)
    }

    @Test func changeDuringACheckIsNotMissed() async throws {
        let changes = ChangeSignal()
        let seen = changes.number
        changes.happened()
        #expect(try await Self.queries(changes, since: seen) { _ in true } == 1)
    }
}

import GD2Error
import GlusterModel
import Synchronization
import TestTiming
import Testing

@testable import BrickService

@Suite final class SharedChecksTests: Sendable {
    private let clock = ManualClock(skipping: [HealLimits.readingPoll])
    private let checks: SharedChecks
    private let volume = VolumeID(high: 1, low: 1)
    private let started = Mutex(0)
    private let gate = AsyncStream.makeStream(of: Void.self)

    init() { checks = SharedChecks(clock: clock.service) }

    /// Returns the number of the check that answered. The first check waits for the gate.
    private func request() async -> Int? {
        let counts = try? await checks.counts(of: volume) {
            let number = self.started.withLock { count in
                count += 1
                return count
            }
            if number == 1 { for await _ in self.gate.stream {} }
            return .success([number])
        }
        return counts?.first
    }

    private func poll() async throws -> Int? {
        var answer: Int?
        try await until {
            answer = await self.request()
            return answer != nil
        }
        return answer
    }

    @Test func repeatedRequestsWaitForOneSlowCheck() async throws {
        for _ in 0..<3 {
            #expect(await request() == nil)
            clock.advance(by: HealLimits.checkPause / 2)
        }
        gate.continuation.finish()
        #expect(try await poll() == 1)
        #expect(try await poll() == 2)
    }

    @Test func anAbandonedCheckAnswersNoRequest() async throws {
        #expect(await request() == nil)
        try await until { self.started.withLock { $0 } == 1 }
        clock.advance(by: HealLimits.checkPause * 2)
        #expect(await request() == nil)
        #expect(started.withLock { $0 } == 1)
        gate.continuation.finish()
        #expect(try await poll() == 2)
    }
}

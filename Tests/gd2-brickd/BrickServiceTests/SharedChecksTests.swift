import GD2Error
import GlusterModel
import Synchronization
import TestTiming
import Testing

@testable import BrickService

@Suite final class SharedChecksTests: Sendable {
    private let clock = ManualClock(skipping: [HealLimits.readingPoll])
    private let checks: SharedChecks
    private let started = Mutex(0)
    private let canFinish = Mutex(false)

    init() { checks = SharedChecks(clock: clock.service) }

    /// Returns the number of the check that answered.
    private func request() async -> Int? {
        let counts = try? await checks.counts(of: VolumeID(high: 1, low: 1)) {
            let number = started.withLock { count in
                count += 1
                return count
            }
            return { self.canFinish.withLock { $0 } ? .success([number]) : nil }
        }
        return counts?.first
    }

    @Test func repeatedRequestsWaitForOneSlowCheck() async {
        for _ in 0..<3 {
            #expect(await request() == nil)
            clock.advance(by: HealLimits.checkPause / 2)
        }
        canFinish.withLock { $0 = true }
        #expect(await request() == 1)
        #expect(await request() == 2)
    }

    @Test func anAbandonedCheckAnswersNoRequest() async {
        #expect(await request() == nil)
        clock.advance(by: HealLimits.checkPause * 2)
        #expect(await request() == nil)
        #expect(started.withLock { $0 } == 1)
        canFinish.withLock { $0 = true }
        #expect(await request() == 2)
    }
}

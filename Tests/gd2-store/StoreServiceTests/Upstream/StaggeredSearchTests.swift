import StoreService
import Synchronization
import TestTiming
import Testing

@Suite struct StaggeredSearchTests {
    private final class Attempts: Sendable {
        let started = Mutex<[Int]>([])
        var all: [Int] { started.withLock { $0 } }
    }

    private let clock = ManualClock()
    private let attempts = Attempts()

    private func search(_ responds: @escaping @Sendable (Int) async -> Bool) async -> Int? {
        await StaggeredSearch(delay: .seconds(5), limit: .seconds(20), clock: clock.service)
            .first(of: [1, 2, 3]) { voter in
                attempts.started.withLock { $0.append(voter) }
                return await responds(voter) ? voter : nil
            }
    }

    @Test func failureStartsOnlyTheNextAttempt() async {
        #expect(await search { $0 > 1 } == 2)
        #expect(attempts.all == [1, 2])
        #expect(await search { _ in false } == nil)
    }

    @Test func slowAttemptStillWinsAfterTheNextHasStarted() async throws {
        async let found = search { voter in
            if voter > 1 { try? await hangUntilCancelled() }
            return (try? await until { attempts.all == [1, 2] }) != nil
        }
        try await until { clock.pending.count == 2 && attempts.all == [1] }
        clock.advance(by: .seconds(5))
        #expect(await found == 1)
    }

    @Test func searchEndsAtItsLimit() async throws {
        async let found = search { _ in
            try? await hangUntilCancelled()
            return false
        }
        try await until { clock.pending.count == 2 }
        clock.advance(by: .seconds(20))
        #expect(await found == nil)
    }
}

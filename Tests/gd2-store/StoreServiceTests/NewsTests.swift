import Synchronization
import Testing

@testable import StoreService

@Suite struct NewsTests {
    /// How often a pause of four ticks asks whether it is calm. `step` gets that number.
    private static func queries(
        _ news: News, since seen: Int = 0, step: @escaping @Sendable (Int) -> Bool
    ) async throws -> Int {
        let count = Mutex(0)
        try await news.pause(every: .milliseconds(20), atMost: .milliseconds(80), since: seen) {
            step(
                count.withLock {
                    $0 += 1
                    return $0
                })
        }
        return count.withLock { $0 }
    }

    @Test func aKeeperRestsOnlyWhileNothingHappens() async throws {
        #expect(try await Self.queries(News()) { _ in false } == 1)
        #expect(try await Self.queries(News()) { _ in true } == 4)
        #expect(try await Self.queries(News()) { $0 < 2 } == 2)
        let news = News()
        let requests = try await Self.queries(news) { number in
            if number == 2 { news.happened() }
            return true
        }
        #expect(requests == 2)
    }

    @Test func whatHappensDuringALookIsNotMissed() async throws {
        let news = News()
        let seen = news.number
        news.happened()
        #expect(try await Self.queries(news, since: seen) { _ in true } == 1)
    }
}

import Testing

@testable import StoreService

@Suite struct ConnectionTableTests {
    private typealias Eviction = ConnectionTable.Eviction

    @Test func evictsTheOldestPendingHandshake() {
        var table = ConnectionTable(handshakesMax: 2, totalMax: 10)
        let first = table.accept()
        let second = table.accept()
        #expect(first.eviction == nil && second.eviction == nil)
        let third = table.accept()
        #expect(third.eviction == Eviction(number: first.number, reason: .crowded))
        #expect(table.count == 2)
        // A connection that has completed its handshake is not evicted.
        table.prove(second.number)
        let fourth = table.accept()
        let fifth = table.accept()
        #expect(fourth.eviction == nil)
        #expect(fifth.eviction?.number == third.number)
    }

    @Test func fullTableEvictsAPendingHandshakeOrRejectsTheNewConnection() {
        var table = ConnectionTable(handshakesMax: 5, totalMax: 3)
        for _ in 0..<3 {
            let (number, eviction) = table.accept()
            #expect(eviction == nil)
            table.prove(number)
        }
        let refused = table.accept()
        #expect(refused.eviction == Eviction(number: refused.number, reason: .full))
        table.end(0)
        let waiting = table.accept()
        let last = table.accept()
        #expect(waiting.eviction == nil)
        #expect(last.eviction == Eviction(number: waiting.number, reason: .full))
        #expect(table.count == 3)
    }

    @Test func onlyPendingHandshakesExpire() {
        var table = ConnectionTable(handshakesMax: 5, totalMax: 5)
        let (late, proven, ended) = (
            table.accept().number, table.accept().number, table.accept().number
        )
        table.prove(proven)
        table.end(ended)
        let expired = [late, late, proven, ended].map { table.expire($0) }
        #expect(expired == [true, false, false, false])
        // Completing the handshake of an expired connection has no effect.
        table.prove(late)
        #expect(table.count == 1)
        table.end(proven)
        #expect(table.count == 0)
    }

    @Test func rejectionsAreReportedOnceAMinute() {
        var count = RefusalCount()
        let begin = ContinuousClock.now
        let minute = Duration.seconds(60)
        let first = count.note(.late, now: begin, every: minute)
        #expect(first?.map { $0.count } == [1])
        for second in 1..<60 {
            let output = count.note(.crowded, now: begin + .seconds(second), every: minute)
            #expect(output == nil)
        }
        let next = count.note(.late, now: begin + minute, every: minute)
        #expect(next?.map { $0.reason } == [.late, .crowded])
        #expect(next?.map { $0.count } == [1, 59])
    }
}

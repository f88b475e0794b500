import TestTiming
import Testing

@testable import StoreService

@Suite struct RestarterTests {
    private let clock = ManualClock(skipping: [Limits.exitPoll])

    private func requested() -> Restarter {
        let restarter = Restarter(log: TestNode.log, clock: clock.service)
        restarter.soon()
        return restarter
    }

    @Test func exitsAsSoonAsTheResponseIsDelivered() async throws {
        let restarter = requested()
        restarter.skipShutdown { [clock] in clock.now >= .milliseconds(20) }
        #expect(try await restarter.nextExit() == .immediate)
        #expect(clock.now == .milliseconds(20))
    }

    @Test(arguments: [true, false])
    func shutsDownAfterTheDelayIfDeliveryIsUnknown(hasCaller: Bool) async throws {
        let restarter = requested()
        if hasCaller { restarter.skipShutdown { false } }
        #expect(try await restarter.nextExit() == .graceful)
        #expect(clock.now == Limits.gracefulExit)
    }

    @Test func onlyCompletedHandshakesDelayTheExit() {
        var table = ConnectionTable(handshakesMax: 2, totalMax: 10)
        let (caller, _) = (table.accept(), table.accept())
        table.prove(caller.number)
        #expect(table.hasClients)
        table.end(caller.number)
        #expect(!table.hasClients)
    }
}

import Daemon
import Testing

@Suite struct OpenConnectionsTests {
    @Test func atTheLimitAConnectionIsAdmittedOnlyAfterAnotherCloses() {
        let open = OpenConnections(atMost: 2)
        #expect(open.enter() && open.enter())
        #expect(!open.enter())
        #expect(!open.enter())
        open.leave()
        #expect(open.enter())
        #expect(!open.enter())
    }

    @Test func limitLeavesDescriptorsForTheRest() {
        #expect(OpenConnections.bounded(3) == 3)
        #expect(OpenConnections.bounded(.max) < .max)
    }
}

import GD2Error
import Testing

@testable import GlusterFront

struct HealWaitTests {
    private let healing = GD2Error(.conflict, "healing", fields: ["waiting-for": "heal"])

    @Test func aChangeIsRepeatedUntilTheSetHasHealed() async throws {
        var attempts = 0
        try await HealWait.retrying(for: .seconds(600), pause: .zero) {
            attempts += 1
            if attempts < 3 { throw healing }
        }
        #expect(attempts == 3)
    }

    @Test func theRefusalIsReportedAfterTheLimit() async {
        await #expect(throws: healing) {
            try await HealWait.retrying(for: .zero, pause: .zero) { throw healing }
        }
    }

    @Test func otherErrorsAreNotRetried() async {
        var attempts = 0
        try? await HealWait.retrying(pause: .zero) {
            attempts += 1
            throw GD2Error(.conflict, "the self-heal daemon is off")
        }
        #expect(attempts == 1)
    }
}

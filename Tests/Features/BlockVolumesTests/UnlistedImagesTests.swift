import Feature
import GD2Error
import GlusterModel
import Testing

@testable import FeatureControl

@Suite struct UnlistedImagesTests {
    @Test func aFailedQueryKeepsTheProblemOpenUnlessTheNodeIsOlder() async throws {
        let slow = try FailingCore(GD2Error(.timedOut, "timed out"))
        let found = try await UnlistedImages.examine(slow)
        #expect(found == [FeatureFinding.skipped(slow.stored.name)])
        let older = try FailingCore(GD2Error(.conflict, "upgrade"))
        #expect(try await UnlistedImages.examine(older).isEmpty)
    }
}

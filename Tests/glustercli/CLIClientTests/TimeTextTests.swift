import CLIClient
import GD2Error
import Testing

@Suite struct TimeTextTests {
    @Test(arguments: [
        ("90s", 90), ("30m", 1_800), ("1h", 3_600), ("7d", 604_800), ("45", 45),
    ])
    func parsesDurations(text: String, seconds: Int) throws {
        #expect(try TimeText.seconds(text) == seconds)
    }

    @Test(arguments: ["", "h", "0s", "-1h", "1w", "1.5h", "9999999999999999999d"])
    func invalidDurationsAreRefused(text: String) {
        #expect(throws: GD2Error.self) { try TimeText.seconds(text) }
    }
}

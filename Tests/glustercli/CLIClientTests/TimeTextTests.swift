import ArgumentParser
import CLIClient
import GD2Error
import RESTAPI
import Testing

@Suite struct TimeTextTests {
    @Test(arguments: [
        ("90s", 90), ("30m", 1_800), ("1h", 3_600), ("7d", 604_800), ("45", 45),
        ("1w", 604_800), ("2 Days", 172_800),
    ])
    func parsesDurations(text: String, seconds: Int) throws {
        #expect(try TimeText.seconds(text) == seconds)
    }

    @Test(arguments: ["", "h", "0s", "-1h", "1M", "1.5h", "9999999999999999999d"])
    func invalidDurationsAreRefused(text: String) {
        #expect(throws: GD2Error.self) { try TimeText.seconds(text) }
    }

    @Test func theTimeoutTakesAUnit() throws {
        #expect(try CommonOptions.parse(["--timeout", "30m"]).timeout == 1_800)
        #expect(throws: (any Error).self) { try CommonOptions.parse(["--timeout", "2d"]) }
    }

    @Test(arguments: [
        ("2026-03-01", "2026-03-01T00:00:00Z"), ("2026-03-01 14:30", "2026-03-01T14:30:00Z"),
        ("2026-03-01t14:30+01:00", "2026-03-01T14:30:00+01:00"),
        ("2026-03-01T14:30:05Z", "2026-03-01T14:30:05Z"),
    ])
    func timesAreCompleted(text: String, whole: String) throws {
        #expect(try TimeText.moment(text) == whole)
        #expect(ParsedTime(whole)?.text == whole)
    }

    @Test func aRestorePointIncludesItsWholeDay() throws {
        #expect(try TimeText.restorePoint("2026-03-01") == "2026-03-01T23:59:59Z")
    }

    @Test(arguments: ["6M", "2026", "2026-03", "2026-02-31", "yesterday", ""])
    func unclearRestorePointsAreRefused(text: String) {
        #expect(throws: GD2Error.self) { try TimeText.restorePoint(text) }
    }

    @Test func lenientFlagsReadACapitalMAsMinutes() throws {
        #expect(try TimeText.lenientSeconds("30M") == 1_800)
    }
}

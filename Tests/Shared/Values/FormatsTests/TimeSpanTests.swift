import Formats
import Seeded
import Testing

@Suite struct TimeSpanTests {
    @Test(arguments: [
        ("45", 45), ("+5s", 5), ("30 MIN", 1_800), ("2hr", 7_200), ("2D", 172_800),
        ("2 days", 172_800), ("1w", 604_800), ("0", 0),
    ])
    func parsesEveryUnit(text: String, seconds: Int) throws {
        #expect(try TimeSpan(text).seconds == seconds)
    }

    @Test(arguments: [
        "", "h", "-1h", "1.5h", "1 5", "1 30d", "1ms", "1month", "9223372036854775807w",
    ])
    func refusesOtherText(text: String) {
        #expect(throws: TimeSpan.Failure.malformed) { try TimeSpan(text) }
    }

    @Test(arguments: ["1M", " 1 M "])
    func aCapitalMIsAmbiguous(text: String) {
        #expect(throws: TimeSpan.Failure.ambiguous(seconds: 60)) { try TimeSpan(text) }
    }

    @Test(arguments: [15, 30, 120])
    func schedulesReadMoreThanTwelveMAsMinutes(count: Int) throws {
        let parsed = try Recurrence(every: "\(count)M", at: nil)
        #expect(parsed.minutes == count)
    }

    @Test(arguments: ["1M", "12M", "13M", "60", "90s", "7m"])
    func schedulesRefuseAmbiguousAndUnalignedIntervals(text: String) {
        #expect(throws: Recurrence.Failure.self) { try Recurrence(every: text, at: nil) }
    }

    @Test(arguments: [1, 2, 3] as [UInt64])
    func acceptedIntervalsAreReadBack(seed: UInt64) throws {
        var random = SplitMix(seed: seed)
        let samples = ["15m", "6 hours", "120s", "14d", "weekly"]
        for round in 0..<2_000 {
            let bytes = random.bend(Array(samples[round % samples.count].utf8))
            let text = String(decoding: bytes, as: UTF8.self)
            guard let parsed = try? Recurrence(every: text, at: nil) else { continue }
            let again = try Recurrence(every: parsed.every, at: parsed.at)
            #expect(again == parsed)
            let now = Int64.random(in: 1_000_000_000...2_000_000_000, using: &random)
            let elapsed = Int(now - parsed.start(containing: now))
            #expect(elapsed >= 0)
            #expect(elapsed / 60 < parsed.minutes)
        }
    }
}

import Formats
import FoundationEssentials
import Testing

@Suite struct ZoneRulesTests {
    private static let berlin = "CET-1CEST,M3.5.0,M10.5.0/3"

    private func seconds(_ time: String) throws -> Int64 {
        Int64(try Date.ISO8601FormatStyle().parse("\(time):00Z").timeIntervalSince1970)
    }

    private func file(_ name: String) throws -> [UInt8] {
        Array(try Data(contentsOf: URL(filePath: "/usr/share/zoneinfo/\(name)")))
    }

    @Test(arguments: [
        ("CET-1CEST,M3.5.0,M10.5.0/3", "2024-03-31T01:00", 60, 120),
        ("EST5EDT,M3.2.0,M11.1.0", "2024-11-03T06:00", -240, -300),
        ("<+1030>-10:30<+11>-11,M10.1.0,M4.1.0", "2024-04-06T15:00", 660, 630),
        ("IST-1GMT0,M10.5.0,M3.5.0/1", "2024-10-27T01:00", 60, 0),
        ("<-02>2<-01>,M3.5.0/-1,M10.5.0/0", "2025-03-30T01:00", -120, -60),
        ("IST-5:30", "2024-01-01T00:00", 330, 330),
    ])
    func offsetChangesOnTime(rule: String, time: String, before: Int, after: Int) throws {
        let zone = try #require(ZoneRules(rule: rule))
        let change = try seconds(time)
        let minutes: [Int] = [change - 1, change].map { Int(zone.offset(at: $0)) / 60 }
        #expect(minutes == [before, after])
    }

    @Test func transitionsInAFileOverrideItsRule() throws {
        let bytes = try file("Europe/Berlin")
        let zone = try #require(ZoneRules.parse(file: bytes))
        // Until 1995, summer time ended in September.
        #expect(try zone.offset(at: seconds("1995-10-10T00:00")) == 3_600)
        #expect(try zone.offset(at: seconds("2024-10-10T00:00")) == 7_200)
    }

    @Test func damagedFilesCauseNoCrash() throws {
        let bytes = try file("Asia/Tokyo")
        for index in bytes.indices {
            #expect(ZoneRules.parse(file: Array(bytes[..<index])) == nil)
            var changed = bytes
            changed[index] = 0xff
            _ = ZoneRules.parse(file: changed)?.time(ofLocal: 0)
        }
    }

    @Test(arguments: [
        // 02:30 is skipped, then repeated.
        ("1d", "02:30", "2024-03-31T01:10", "2024-03-30T01:30", "2024-03-31T01:30"),
        ("1d", "02:30", "2024-03-31T01:30", "2024-03-31T01:30", "2024-04-01T00:30"),
        ("1d", "02:30", "2024-10-27T01:10", "2024-10-27T00:30", "2024-10-28T01:30"),
        ("1d", "02:30", "2024-10-27T01:40", "2024-10-27T00:30", "2024-10-28T01:30"),
        ("1h", "00:00", "2024-10-27T01:10", "2024-10-27T01:00", "2024-10-27T02:00"),
        ("1w", "00:00", "2024-10-30T00:00", "2024-10-26T22:00", "2024-11-02T23:00"),
    ])
    func schedulesFollowLocalTime(
        every: String, at: String, now: String, start: String, end: String
    ) throws {
        let turn = try Recurrence(every: every, at: at)
            .turn(containing: seconds(now), in: ZoneRules(rule: Self.berlin))
        #expect(try turn.start == seconds(start))
        #expect(try turn.end == seconds(end))
    }
}

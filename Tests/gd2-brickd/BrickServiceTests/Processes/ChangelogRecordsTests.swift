import Seeded
import Testing

@testable import BrickService

struct ChangelogRecordsTests {
    private static let gfid = "7c1e0f5a-3b7d-4c58-9a41-0d6f2b8e9c13"
    private static let entry = "\(gfid)/a name"
    private static let fields: [[String]] = [
        ["D\(gfid)"], ["M\(gfid)", "38"], ["E\(gfid)", "23", "33188", "0", "0", entry],
        ["E\(gfid)", "4", "16877", "1000", "1000", entry], ["E\(gfid)", "5", entry, "", ""],
        ["E\(gfid)", "6", entry, "dir/a name"], ["E\(gfid)", "7", entry],
        ["E\(gfid)", "8", entry, entry], ["E\(gfid)", "9", entry],
    ]

    @Test(arguments: 1...5 as ClosedRange<UInt64>)
    func onlyIntactRecordsSurviveACutOrZeros(seed: UInt64) throws {
        var random = SplitMix(seed: seed)
        var bytes = ChangelogRecords.header
        var ends = [bytes.count]
        for record in Self.fields.shuffled(using: &random) {
            bytes += record.joined(separator: "\0").utf8
            bytes.append(0)
            ends.append(bytes.count)
        }
        for length in ends[0]...bytes.count {
            let cut = Array(bytes[..<length])
            let intact: [Int] = ends.filter { $0 <= length }
            #expect(ChangelogRecords.intactLength(of: cut) == intact.last)
            let zeroed = cut + [UInt8](repeating: 0, count: bytes.count - length)
            let kept = try #require(ChangelogRecords.intactLength(of: zeroed))
            #expect(ends.contains(kept) && zeroed[..<kept] == bytes[..<kept])
            #expect(kept >= intact[max(0, intact.count - 2)])
        }
    }
}

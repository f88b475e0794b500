import Seeded
import Testing

@testable import FeatureNode

@Suite struct GlusterdRecordTests {
    @Test func valuesAreReadVerbatim() {
        let record = GlusterdRecord(parsing: Array("a=b=c \r\nrest\n=x\ny=\n\nn=3\na=d".utf8))
        #expect(record["a"] == "d")
        #expect(record.lines.map(\.value) == ["b=c ", "3", "d"])
        #expect(record.number("n") == 3)
        #expect(record["y"] == nil)
    }

    @Test func bricksAreSortedNumerically() {
        let lines = (0..<12).reversed().map { "brick-\($0)=h\($0):-b\n" }.joined()
        let record = GlusterdRecord(parsing: Array((lines + "brick-x=y\n").utf8))
        #expect(record.numbered("brick-") == (0..<12).map { "h\($0):-b" })
    }

    @Test(arguments: 0..<50) func randomRecordsRoundTrip(seed: UInt64) {
        var random = SplitMix(seed: seed)
        let bytes = Array("ab.-/ =é#\"0".utf8)
        func text(_ allowed: [UInt8]) -> [UInt8] {
            (0...Int.random(in: 0..<20, using: &random)).map { _ in
                allowed.randomElement(using: &random) ?? 0
            }
        }
        let pairs: [(key: [UInt8], value: [UInt8])] = (0..<20).map { number in
            (Array("k\(number)".utf8) + text(Array("ab.-".utf8)), text(bytes))
        }
        let file: [UInt8] = pairs.reduce(into: []) { $0 += $1.key + [0x3D] + $1.value + [0x0A] }
        let lines = GlusterdRecord(parsing: file).lines
        #expect(lines.map(\.key) == pairs.map { String(decoding: $0.key, as: UTF8.self) })
        #expect(lines.map(\.value) == pairs.map { String(decoding: $0.value, as: UTF8.self) })
        // If a crash truncates the file at any point, only the last line can differ.
        let end = Int.random(in: 0..<file.count, using: &random)
        let cut = GlusterdRecord(parsing: Array(file.prefix(end)))
        #expect(lines.starts(with: cut.lines.dropLast()))
    }
}

import GD2Error
import Seeded
import Testing

@testable import FeatureNode

struct QuotaFileTests {
    private func file(_ version: String, _ records: [UInt8]) -> [UInt8] {
        Array("GlusterFS Quota conf | version: v\(version)\n".utf8) + records
    }

    @Test func recordLengthDependsOnTheVersion() throws {
        let gfid = [UInt8](repeating: 0, count: 15) + [10]
        let text = "00000000-0000-0000-0000-00000000000a"
        #expect(try QuotaFile(file("1.1", gfid)).gfids == [text])
        // The same directory has one record for its size limit and one for its file limit.
        #expect(try QuotaFile(file("1.2", gfid + [1] + gfid + [2])).gfids == [text])
        #expect(try QuotaFile([]).gfids.isEmpty)
        #expect(try QuotaFile(file("1.2", [])).gfids.isEmpty)
        #expect(throws: GD2Error.self) { try QuotaFile(file("1.2", gfid)) }
        #expect(throws: GD2Error.self) { try QuotaFile(gfid) }
    }

    @Test func corruptFilesAreParsedOrRejected() {
        var random = SplitMix(seed: 10)
        for _ in 0..<2_000 {
            let bytes = random.bend(file("1.2", random.bytes(34)))
            let gfids = (try? QuotaFile(bytes).gfids) ?? []
            #expect(gfids.allSatisfy { $0.count == 36 } && gfids.count <= bytes.count / 16)
        }
    }
}

import FeatureAPI
import FoundationEssentials
import Testing

@Suite struct ProfileAPITests {
    /// The expected JSON matches GlusterD2's response.
    @Test func usesGD2FieldNames() throws {
        var info = BrickProfileInfo(brickName: "id:/b", name: "h1:/b")
        info.cumulative = ProfileStats(
            duration: "1", dataRead: "2", dataWritten: "3", interval: "-1", latency: 4,
            calls: [
                "READ": ProfileCall(
                    hits: "5", average: "6", shortest: "7", longest: "8", percentage: "9")
            ], blocks: [])
        let encoder = JSONEncoder()
        encoder.outputFormatting = [.sortedKeys, .withoutEscapingSlashes]
        #expect(
            String(decoding: try encoder.encode(info), as: UTF8.self)
                == #"{"brick-name":"id:/b","cumulative-stats":{"block-stats":[],"data-read":"2","#
                + #""data-write":"3","duration":"1","interval":"-1","percentage-avg-latency":4,"#
                + #""stat-info":{"READ":{"%-latency":"9","avglatency":"6","hits":"5","#
                + #""maxlatency":"8","minlatency":"7"}}},"name":"h1:/b"}"#)
    }
}

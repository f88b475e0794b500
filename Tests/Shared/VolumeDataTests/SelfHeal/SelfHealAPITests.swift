import FoundationEssentials
import RESTAPI
import Testing

/// GD2's clients depend on these field names.
@Suite struct SelfHealAPITests {
    private func fields(_ value: some Encodable) throws -> String {
        let encoder = JSONEncoder()
        encoder.outputFormatting = [.sortedKeys, .withoutEscapingSlashes]
        return String(decoding: try encoder.encode(value), as: UTF8.self)
    }

    @Test func healInfoKeepsItsFieldNames() throws {
        var entry = HealEntry(path: "/f", gfid: "1")
        (entry.isInSplitBrain, entry.reason) = (true, "apart")
        var brick = BrickHealInfo(hostID: "7", name: "h1:/b", status: "Connected", entries: 1)
        (brick.splitBrainEntries, brick.entries) = (1, [entry])
        #expect(
            try fields(brick)
                == #"{"entries-in-heal-pending":1,"entries-in-split-brain":1,"file-gfid":"#
                + #"[{"Filename":"/f","GfID":"1","reason":"apart","split-brain":true}],"#
                + #""host-id":"7","name":"h1:/b","status":"Connected","total-entries":1}"#)
    }

    @Test func aCappedCountIsShownAsALowerBound() {
        let brick = BrickHealInfo(hostID: "7", name: "b", status: "", entries: 100_000)
        #expect(brick.entriesText == "100000 or more" && !brick.isConnected)
    }

    @Test func splitBrainMessagesKeepTheirFieldNames() throws {
        let json = #"{"filename":"/f","hostname":"h1","brickname":"/b"}"#
        let request = try JSONDecoder().decode(SplitBrainReq.self, from: Data(json.utf8))
        #expect(request == SplitBrainReq(filename: "/f", hostname: "h1", brickname: "/b"))
        #expect(try fields(SplitBrainInfo(isHealed: true)) == #"{"healed":true}"#)
    }
}

import FeatureAPI
import FoundationEssentials
import Testing

@Suite struct BrickDetailsAPITests {
    /// Scripts depend on these field names.
    @Test func fieldsKeepTheirNames() throws {
        var detail = BrickDetail(name: "h1:/b")
        detail.clients = [
            BrickClient(
                address: "a:1", kind: "fuse", readBytes: 1, writtenBytes: 2, opVersion: 100_000)
        ]
        detail.inodes = InodeTable(active: 1, cached: 2, limit: 3, purged: 4)
        let encoder = JSONEncoder()
        encoder.outputFormatting = [.sortedKeys, .withoutEscapingSlashes]
        #expect(
            String(decoding: try encoder.encode(detail), as: UTF8.self)
                == #"{"clients":[{"address":"a:1","bytes-read":1,"bytes-written":2,"#
                + #""kind":"fuse","op-version":100000}],"#
                + #""inodes":{"active":1,"cached":2,"limit":3,"purged":4},"name":"h1:/b"}"#)
    }
}

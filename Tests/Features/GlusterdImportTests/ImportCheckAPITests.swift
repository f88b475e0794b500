import FeatureAPI
import FoundationEssentials
import Testing

/// Scripts depend on these field names.
@Suite struct ImportCheckAPITests {
    @Test func nodeFieldNamesUseDashes() throws {
        var node = ImportNode(peerID: "1", node: "h1")
        node.glusterdID = "2"
        node.opVersion = 100_000
        let encoder = JSONEncoder()
        encoder.outputFormatting = .sortedKeys
        #expect(
            String(decoding: try encoder.encode(node), as: UTF8.self)
                == #"{"converted":false,"glusterd-id":"2","node":"h1","op-version":100000,"#
                + #""peer-id":"1","running":false,"waiting":false}"#
        )
    }

    @Test func importedVolumeHasNoMessage() throws {
        let answer = Data(#"[{"name":"gv0"},{"name":"gv1","message":"no"}]"#.utf8)
        let results = try JSONDecoder().decode([ImportResult].self, from: answer)
        #expect(results.map(\.message) == [nil, "no"])
    }
}

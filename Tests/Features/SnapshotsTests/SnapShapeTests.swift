import FeatureAPI
import FoundationEssentials
import RESTAPI
import Testing

/// GlusterD2's client reads and writes these JSON formats.
struct SnapShapeTests {
    @Test func aListUsesGD2FieldNames() throws {
        let text = """
            [{"parentname": "gv0", "snaps": [{
                "snapinfo": {
                    "id": "i", "name": "s1", "type": "Replicate", "state": "Created",
                    "transport": "tcp", "distribute-count": 1, "replica-count": 3, "options": {},
                    "subvols": [], "metadata": {}, "snap-list": []
                },
                "parentname": "gv0", "description": "", "created-at": "2026-01-31T23:59:59Z"
            }]}]
            """
        let lists = try JSONDecoder().decode([SnapList].self, from: Data(text.utf8))
        #expect(lists.first?.snapshots.first?.info.name == "s1")
        #expect(lists.first?.volume == "gv0")
    }

    @Test func aRequestUsesGD2FieldNames() throws {
        let text = #"{"volname": "gv0", "snapname": "s1", "timestamp": true, "force": true}"#
        let spec = try JSONDecoder().decode(SnapCreateReq.self, from: Data(text.utf8))
        #expect(spec == SnapCreateReq(volume: "gv0", name: "s1", hasTimestamp: true))
    }
}

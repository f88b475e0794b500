import FeatureAPI
import RESTAPI
import Testing

@testable import GlusterFront

/// The expected output comes from glusterd 10.3.
struct SnapshotVerbTests {
    private func snapshot(_ description: String) -> ListedSnapshot {
        let info = VolumeInfo(
            id: "1ed457a6-8597-493c-9d66-c51ce2919ba2", name: "s2", type: .replicate,
            state: .created, subvols: [])
        return ListedSnapshot(
            snapshot: SnapInfo(
                info: info, volume: "sn", description: description,
                createdAt: "2026-11-21T00:21:03Z"), taken: 2)
    }

    @Test func infoMatchesGlusterdOutput() {
        let lines = [
            "Snapshot                  : s2",
            "Snap UUID                 : 1ed457a6-8597-493c-9d66-c51ce2919ba2",
            "Created                   : 2026-11-21 00:21:03 +0000", "Snap Volumes:", "",
            "\tSnap Volume Name          : 1ed457a68597493c9d66c51ce2919ba2",
            "\tOrigin Volume name        : sn", "\tSnaps taken for sn      : 2",
            "\tSnaps available for sn  : 254", "\tStatus                    : Stopped", " ", "",
        ]
        #expect(snapshot("").text == lines.joined(separator: "\n"))
        #expect(snapshot("first").text.contains("\nDescription               : first\nCreated"))
    }

    @Test func theTimeIsAddedUnlessItIsRefused() throws {
        let plain = try GlusterVerb.creation(["s", "gv0"])
        #expect(plain.hasTimestamp == true && plain.description == nil)
        let reported = try GlusterVerb.creation(
            ["s", "gv0", "no-timestamp", "description", "one", "more"])
        #expect(reported.hasTimestamp == false && reported.description == "one more")
        #expect(throws: Refusal.self) { try GlusterVerb.creation(["s", "gv0", "gv1"]) }
        #expect(throws: Refusal.self) { try GlusterVerb.creation(["s", "gv0", "description"]) }
    }

    @Test func extraArgumentsAreRejected() throws {
        #expect(try GlusterVerb.deletion(["all"]).isEmpty)
        #expect(try GlusterVerb.deletion(["volume", "gv0"]) == ["volume", "gv0"])
        for arguments in [["all", "gv0"], ["volume", "gv0", "s1"], ["s1", "s2"], ["volume"]] {
            #expect(throws: Refusal.self, "\(arguments)") { try GlusterVerb.deletion(arguments) }
        }
        #expect(throws: Refusal.self) {
            try GlusterVerb.find(["snapshot", "restore", "s1", "gv1"])
        }
    }
}

import FeatureAPI
import RESTAPI
import Seeded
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
        let plain = try SnapshotSyntax.creation(["s", "gv0"])
        #expect(plain.hasTimestamp == true && plain.description == nil)
        let reported = try SnapshotSyntax.creation(
            ["s", "gv0", "no-timestamp", "description", "one", "more"])
        #expect(reported.hasTimestamp == false && reported.description == "one more")
        #expect(throws: SyntaxRefusal.self) { try SnapshotSyntax.creation(["s", "gv0", "gv1"]) }
        #expect(throws: SyntaxRefusal.self) {
            try SnapshotSyntax.creation(["s", "gv0", "description"])
        }
    }

    @Test func extraArgumentsAreRejected() throws {
        #expect(try SnapshotSyntax.deletion(["all"]) == .all)
        #expect(try SnapshotSyntax.deletion(["volume", "gv0"]) == .volume("gv0"))
        for arguments in [["all", "gv0"], ["volume", "gv0", "s1"], ["s1", "s2"], ["volume"]] {
            #expect(throws: SyntaxRefusal.self, "\(arguments)") {
                try SnapshotSyntax.deletion(arguments)
            }
        }
        #expect(throws: Refusal.self) {
            try GlusterVerb.find(["snapshot", "restore", "s1", "gv1"])
        }
    }

    @Test func forceIsNotPartOfTheDescription() throws {
        let spec = try SnapshotSyntax.creation(["s", "gv0", "description", "one", "force"])
        #expect(spec.description == "one")
    }

    @Test func volumeInfoShowsTheVolumeOnce() {
        let reply = ListedSnapshot.reply([snapshot("")], of: "sn", most: 10)
        #expect(reply.text.hasPrefix("Volume Name               : sn\nSnaps Taken  "))
        #expect(reply.text.hasSuffix("\tStatus                    : Stopped\n \n"))
        #expect(reply.xml[0].children.map(\.name) == ["originVolume", "count", "snapshots"])
    }

    @Test(arguments: [
        "gv0 auto-delete enable", "gv0 snap-max-soft-limit 5", "snap-max-hard-limit",
        "snap-max-hard-limit 0", "snap-max-soft-limit 5 snap-max-hard-limit 5", "gv0 gv1",
    ])
    func invalidSettingsAreRejected(line: String) {
        let arguments = line.split(separator: " ").map(String.init)
        #expect(throws: SyntaxRefusal.self) { try SnapshotSyntax.config(arguments) }
    }

    @Test func aVolumeLimitCannotExceedTheSystemLimit() throws {
        var config = SnapConfig()
        config.hardLimit = 20
        let spec = try SnapshotSyntax.config(["gv0", "snap-max-hard-limit", "30"])
        #expect(throws: Refusal.self) { try SnapshotSyntax.check(spec, against: config) }
        try SnapshotSyntax.check(
            SnapshotSyntax.config(["snap-max-hard-limit", "30"]), against: config)
    }

    @Test func geoReplicationFollowsTheSessionState() throws {
        let create = try GeoSyntax([
            "a", "root@b::c", "cr", "ssh-port", "2222", "push-pem", "force",
        ])
        #expect(create.names == ["a", "b::c"] && create.port == 2222 && create.isForced)
        let forced = try GeoSyntax(["a", "b::c", "stop", "force"])
        #expect(forced.blocker(in: .created) == nil && forced.isDone(in: .created))
        #expect(forced.blocker(in: nil) != nil && !forced.isDone(in: .paused))
        #expect(try GeoSyntax(["a", "b::c", "stop"]).blocker(in: .stopped) != nil)
        #expect(try GeoSyntax(["a", "b::c", "delete"]).blocker(in: .started) != nil)
        #expect(try GeoSyntax(["status", "status"]).names == ["status"])
    }

    @Test func aCheckpointIsInLocalTime() throws {
        let label = GeoSyntax.localTime(1_800_000_000)
        let request = try GeoSyntax(["a", "b::c", "config", "checkpoint", label])
        #expect(request.rest == ["checkpoint", "1800000000"])
        #expect(throws: SyntaxRefusal.self) {
            try GeoSyntax(["a", "b::c", "config", "checkpoint", "2026-02-31 00:00:00"])
        }
    }

    @Test(arguments: 0..<4) func acceptedArgumentsAreComplete(seed: Int) {
        var generator = SplitMix(seed: UInt64(seed))
        let tokens = [
            "a", "b::c", "", "5", "create", "status", "config", "checkpoint", "force", "detail",
            "ssh-port", "description", "no-timestamp", "snap-max-hard-limit", "auto-delete",
        ]
        for _ in 0..<2_000 {
            let count = Int.random(in: 0...5, using: &generator)
            let arguments = (0..<count).compactMap { _ in tokens.randomElement(using: &generator) }
            if let request = try? GeoSyntax(arguments) {
                #expect(request.action == .status || request.names.count == 2, "\(arguments)")
            }
            if let spec = try? SnapshotSyntax.config(arguments) {
                #expect(spec.settings.count == count / 2, "\(arguments)")
            }
            if let spec = try? SnapshotSyntax.creation(arguments) {
                #expect(arguments.starts(with: [spec.name, spec.volume]))
            }
        }
    }
}

import FeatureAPI
import RESTAPI
import Testing

@testable import FeatureCommands

struct SnapshotTextTests {
    private let snapshot: SnapInfo = {
        let brick = BrickInfo(
            id: "b", path: "/d/.gd2-snapshots/i-0", volumeID: "i", volumeName: "s1", peerID: "p",
            host: "h1", type: .brick)
        let info = VolumeInfo(
            id: "i", name: "s1", type: .distribute, state: .created,
            subvols: [Subvol(name: "s1-distribute-0", type: .distribute, bricks: [brick])])
        return SnapInfo(
            info: info, volume: "gv0", description: "two\nlines",
            createdAt: "2026-01-31T23:59:59Z")
    }()

    @Test func aDescriptionStaysOnOneLine() {
        #expect(
            SnapshotText.table([snapshot]) == """
                SNAPSHOT  VOLUME  TAKEN                 DESCRIPTION
                s1        gv0     2026-01-31T23:59:59Z  two\\nlines

                """)
    }

    @Test func detailsListTheCopyLocations() {
        #expect(
            SnapshotText.details(snapshot) == """
                Name: s1
                Volume: gv0
                Taken: 2026-01-31T23:59:59Z
                Active: no
                Description: two\\nlines
                Copies:
                  h1:/d/.gd2-snapshots/i-0

                """)
    }
}

import GD2Error
import RESTAPI
import Testing

@testable import CLICommands

@Suite struct SelfHealCommandsTests {
    @Test func escapesNewlinesAndReportsTruncation() {
        var brick = BrickHealInfo(
            hostID: "1", name: "h1:/b", status: BrickHealInfo.connected, entries: 3)
        brick.entries = [HealEntry(path: "/a\nb ü", gfid: "x"), HealEntry(path: "", gfid: "y")]
        let lines = [brick].listing.split(separator: "\n").map(String.init)
        #expect(
            lines == [
                "Brick h1:/b", "/a\\nb ü", "<gfid:y>", "(showing the first 2 of 3)",
                "Status: Connected",
                "Number of entries: 3",
            ])
    }

    @Test func wordsOfGlusterAreTaken() throws {
        #expect(try HealAction([]) == .start("index"))
        #expect(try HealAction(["FULL"]) == .start("full"))
        #expect(try HealAction(["Enable"]) == .start("enable"))
        #expect(try HealAction(["statistics", "heal-count"]) == .counts)
        #expect(try HealAction(["info", "Summary"]) == .summary)
        #expect(throws: GD2Error.self) { try HealAction(["info", "everything"]) }
        #expect(
            try HealAction(["split-brain", "Bigger-File", "/A b"])
                == .choose(.biggerFile, SplitBrainReq(filename: "/A b")))
        #expect(
            try HealAction(["split-brain", "source-brick", "h1:/b"])
                == .choose(.sourceBrick, SplitBrainReq(hostname: "h1", brickname: "/b")))
        for arguments in [
            ["split-brain"], ["split-brain", "latest-mtime"], ["split-brain", "x", "/f"],
        ] {
            #expect(throws: GD2Error.self) { try HealAction(arguments) }
        }
    }

    @Test func unknownCountsAreNotNumbers() {
        let text = [
            BrickHealInfo(hostID: "1", name: "h1:/b", status: "Connected", entries: 3),
            BrickHealInfo(hostID: "2", name: "h2:/b", status: "it does not answer", entries: -1),
        ].summary
        #expect(
            text == """
                Brick h1:/b
                Status: Connected
                Total Number of entries: 3
                Number of entries in heal pending: 3
                Number of entries in split-brain: -
                Number of entries possibly healing: 0

                Brick h2:/b
                Status: it does not answer
                Total Number of entries: -
                Number of entries in heal pending: -
                Number of entries in split-brain: -
                Number of entries possibly healing: 0


                """)
    }

    @Test func glusterShowsTheStatusOfGlfsheal() {
        let brick = BrickHealInfo(hostID: "2", name: "h2:/b", status: "it is down", entries: -1)
        #expect(
            [brick.withGlfshealStatus].summary.contains(
                "Status: Transport endpoint is not connected\n"))
    }

    @Test func eachReasonIsReportedOnce() {
        let entries = ["/b", "/a", "/c"].map { path in
            var entry = HealEntry(path: path, gfid: path)
            entry.reason = path == "/c" ? nil : "changed apart"
            entry.isInSplitBrain = path == "/c" ? nil : true
            return entry
        }
        var brick = BrickHealInfo(hostID: "1", name: "h1:/b", status: "Connected", entries: 3)
        brick.entries = entries
        #expect(
            [brick, brick].notes(on: "gv0") == [
                "path \"/a\" (and 1 other path): changed apart; to choose which copy to keep, run "
                    + "glustercli volume heal gv0 split-brain source-brick HOST:BRICK FILE"
            ])
        #expect([brick].listing.contains("/a - Is in split-brain\n/c\n"))
    }
}

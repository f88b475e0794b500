import FeatureAPI
import GD2Error
import Testing

@testable import FeatureCommands

@Suite struct BitrotCommandsTests {
    @Test func wordsOfGlusterAreTaken() throws {
        #expect(
            try BitrotAction("Scrub", "Resume")
                == .option("features.scrub", value: "Active", outcome: "scrubbing resumed"))
        #expect(
            try BitrotAction("scrub-frequency", "Daily")
                == .option(
                    "features.scrub-freq", value: "daily", outcome: "scrub-frequency set to daily"))
        #expect(try BitrotAction("scrub", "status") == .status)
    }

    @Test(arguments: [
        ("enable", "now"), ("scrub", nil), ("scrub", "later"), ("scrub-throttle", nil), ("on", nil),
    ])
    func otherWordsAreRefused(action: String, value: String?) {
        #expect(throws: GD2Error.self) { try BitrotAction(action, value) }
    }

    @Test func statusMatchesGlusterOutput() {
        var status = ScrubStatus(
            volume: "gv0", state: "Active (Idle)", throttle: "lazy", frequency: "daily",
            signerLog: "/l/bitd", scrubberLog: "/l/scrub")
        var node = ScrubStatus.Node(id: "1", name: "h1")
        node.lastSeconds = "\(86_400 + 3_600 + 61)"
        node.errorCount = "1"
        node.objects = ["0a ==> BRICK: /b\n path: /f"]
        node.corrupted = [CorruptedObject(gfid: "0a", brick: "/b", path: "/f")]
        status.nodes = [node]
        status.missing = [MissingScrubber(name: "h2", message: "h2 does not answer")]
        #expect(status.corruptedPaths == ["h1:/b/f"])
        let lines = status.text.split(separator: "\n")
        for line in [
            "State of scrub: Active (Idle)", "Node: h1",
            "Duration of last scrub (D:M:H:M:S): 1:1:1:1",
            "Last completed scrub time: Scrubber pending to complete.", "Error count: 1",
            "0a ==> BRICK: /b", " path: /f", "Status unavailable: h2 does not answer",
        ] {
            #expect(lines.contains { $0 == line }, "\(line)")
        }
    }
}

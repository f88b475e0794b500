import GD2Error
import RESTAPI
import Testing

@testable import CLICommands

@Suite struct RebalanceCommandsTests {
    @Test func wordsOfGlusterAreTaken() throws {
        #expect(try RebalanceAction(["start"]) == .start(""))
        #expect(try RebalanceAction(["Start", "FORCE"]) == .start("force"))
        #expect(try RebalanceAction(["fix-layout", "start"]) == .start("fix-layout"))
        #expect(try RebalanceAction(["stop"]) == .stop && RebalanceAction(["status"]) == .status)
        for arguments in [[], ["begin"], ["start", "now"], ["fix-layout", "stop"]] {
            #expect(throws: GD2Error.self) { try RebalanceAction(arguments) }
        }
    }

    @Test func bricksAreRemovedInWordsOfGluster() throws {
        let some = try RemovalArguments(["replica", "2", "h3:/b", "h4:/b", "Force"])
        #expect(some.action == .force && some.request.replica == 2)
        #expect(some.request.bricks.map(\.peerid) == ["h3", "h4"] && some.request.force == true)
        #expect(try RemovalArguments(["h3:/b", "commit"]).request.force == nil)
        #expect(try RemovalArguments(["status"]).action == .status)
        for argv in [
            [], ["h3:/b"], ["start"], ["force"], ["replica", "start"], ["h3", "start"],
            ["replica", "0", "h3:/b", "force"],
        ] {
            #expect(throws: GD2Error.self) { try RemovalArguments(argv) }
        }
    }

    @Test(arguments: [
        ("0", "0Bytes"), ("1023", "1023Bytes"), ("1024", "1.0KB"), ("1572864", "1.5MB"),
        ("5368709120", "5.0GB"),
    ]) func formatsSizesLikeGluster(bytes: String, text: String) {
        #expect(RebalanceStatus.size(bytes) == text)
    }

    @Test func formatsStatusLikeGluster() {
        var node = RebalanceNode(peerID: "1", name: "h1", status: "completed")
        (node.files, node.size, node.lookups, node.runSeconds) = ("7", "2048", "20", "3725")
        let text = RebalanceStatus(volume: "gv0", id: "a", command: "start", nodes: [node]).text()
        let fields = text.split(separator: "\n").map { $0.split(separator: " ").map(String.init) }
        #expect(fields[2] == ["h1", "7", "2.0KB", "20", "0", "0", "completed", "1:02:05"])
        #expect(fields[3] == ["volume", "rebalance:", "gv0:", "success"])
    }

    @Test(arguments: [("on", true), ("off", false), (nil, false)] as [(String?, Bool)])
    func forcedMigrationNeedsConfirmation(value: String?, hasPrompt: Bool) {
        let options = value.map { ["cluster.force-migration": $0] } ?? [:]
        let prompt = RemovalArguments.migrationPrompt("gv0", options: options)
        #expect((prompt != nil) == hasPrompt)
    }
}

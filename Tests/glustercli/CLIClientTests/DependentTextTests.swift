import RESTAPI
import Testing

@testable import CLIClient

@Suite struct DependentTextTests {
    @Test func unknownChangesGetTheLastColumns() {
        let effects = ["archive": "lost", "delete": "blocks", "stop": "pauses"]
        let text = DependentText.table([DependentInfo(kind: "export", name: "a", effects: effects)])
        let words = text.split(whereSeparator: \.isWhitespace).joined(separator: " ")
        #expect(words == "KIND NAME STOP DELETE ARCHIVE export a pauses blocks lost")
    }

    @Test func aPromptListsEffectsLossesAndNotes() {
        var pause = PendingChange(.stop, "export/a", "pause")
        pause.effect = "pauses"
        let stop = PendingChange(.stop, "volume/gv0", "stop")
        let plan = DryRunInfo(changes: [stop, pause, .loss(of: "claim/b", "loss")], notes: ["n"])
        #expect(plan.consequences == ["pause", "loss", "note: n"])
    }
}

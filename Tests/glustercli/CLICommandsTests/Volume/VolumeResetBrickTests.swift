import CLIClient
import GD2Error
import Testing

@testable import CLICommands

@Suite struct VolumeResetBrickTests {
    @Test(
        arguments: [
            (["start"], .start, nil, false), (["Stop"], .stop, nil, false),
            (["commit"], .commit, nil, false), (["commit", "force"], .commit, nil, true),
            (["h1:/b", "commit", "force"], .commit, "h1", true),
        ] as [([String], ResetWords.Action, String?, Bool)])
    func itTakesTheWordsOfGluster(
        words: [String], action: ResetWords.Action, host: String?, isForced: Bool
    ) throws {
        let spec = try ResetWords(words)
        #expect(spec.action == action && spec.brick?.host == host && spec.isForced == isForced)
    }

    @Test(arguments: [[], ["force"], ["h1:/b"], ["h1:/b", "start"], ["h1:/b", "h1:/b", "commit"]])
    func otherWordsAreRefused(words: [String]) {
        #expect(throws: GD2Error.self) { try ResetWords(words) }
    }
}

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
        ] as [([String], ResetArguments.Action, String?, Bool)])
    func acceptsGlusterSyntax(
        arguments: [String], action: ResetArguments.Action, host: String?, isForced: Bool
    ) throws {
        let spec = try ResetArguments(arguments)
        #expect(spec.action == action && spec.brick?.host == host && spec.isForced == isForced)
    }

    @Test(arguments: [[], ["force"], ["h1:/b"], ["h1:/b", "start"], ["h1:/b", "h1:/b", "commit"]])
    func otherWordsAreRefused(arguments: [String]) {
        #expect(throws: GD2Error.self) { try ResetArguments(arguments) }
    }
}

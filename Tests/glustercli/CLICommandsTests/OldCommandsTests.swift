import ArgumentParser
import Testing

@testable import CLICommands

/// Aliases for renamed commands and for commands that glusterd users are used to.
@Suite struct OldCommandsTests {
    @Test(arguments: [
        ("cluster authority show", "CAShow"), ("cluster authority exchange", "CARotate"),
        ("cluster authority rotate --dry-run", "CARotate"), ("peer probe h2", "PeerAdd"),
        ("peer detach h2 force", "PeerRemove"), ("pool list", "PeerList"),
        ("volume bricks gv0", "VolumeStatusCommand"),
    ])
    func oldNamesStillWork(line: String, command: String) async throws {
        let arguments = try CommandArguments.ordered(line.split(separator: " ").map(String.init))
        let parsed = try await Glustercli.asyncParseAsRoot(arguments)
        #expect("\(type(of: parsed))" == command)
    }
}

import ArgumentParser
import CLIClient
import CLICommands
import Testing

@testable import GlusterFront

/// The expected errors come from glustercli's parser, which scripts have seen through `gluster`.
@Suite struct GlusterArgumentsTests {
    private static func split(_ line: String) -> [String] {
        line.split(separator: " ").map(String.init)
    }

    private static func parserError(_ line: String) async -> String {
        do {
            _ = try await Glustercli.asyncParseAsRoot(split(line))
            return "accepted"
        } catch { return Glustercli.message(for: error) }
    }

    private static func error(_ body: () throws -> Void) -> String? {
        do {
            try body()
            return nil
        } catch { return (error as? Refusal)?.message ?? Glustercli.message(for: error) }
    }

    @Test func extractsShortOptions() throws {
        let call = try GlusterCall(["--timeout=600"])
        let given = try GlusterArguments(
            Self.split("gv0 -f replica -o json 3 -y -"), call, accepting: .force)
        #expect(given.arguments == ["gv0", "replica", "3", "-"] && given.isForced)
        #expect(given.common.timeout == 600 && given.common.output == .json)
        // -y skips the prompt.
        try given.common.confirm("Continue?")
    }

    @Test func optionValuesMayBeNegative() throws {
        let argv = Self.split("gv0 key -1")
        #expect(try GlusterArguments(argv, GlusterCall([]), accepting: .hyphens).arguments == argv)
    }

    @Test(arguments: ["gv0", "gv0 -x", "gv0 a -1", "gv0 a -f", "gv0 a b", "gv0 a b c", "gv0 a -o"])
    func invalidArgumentsProduceTheParsersErrors(line: String) async {
        let error = Self.error {
            _ = try GlusterArguments(
                Self.split(line), GlusterCall([]), required: ["<name>", "<action>"], most: 2)
        }
        #expect(await error == Self.parserError("volume barrier \(line)"))
    }

    @Test func errorNamesAMissingArgumentList() async throws {
        let verb = try GlusterVerb.find(Self.split("volume clear-locks gv0 /f"))
        let refusal = await #expect(throws: Refusal.self) {
            try await verb.run(["gv0", "/f"], GlusterCluster(GlusterCall([])))
        }
        #expect(await refusal?.message == Self.parserError("volume clear-locks gv0 /f"))
    }
}

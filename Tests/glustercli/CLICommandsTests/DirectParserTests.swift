import CLICommands
import Testing

/// ``ExampleTests`` compares the results of both parsers.
@Suite struct DirectParserTests {
    private func parses(_ line: String) -> Bool {
        DirectParser.command(line.split(separator: " ").map(String.init)) != nil
    }

    @Test(arguments: [
        "status", "volume delete gv0 --yes", "volume set gv0 key value", "peer token create",
    ])
    func validCommandIsParsed(line: String) { #expect(parses(line)) }

    @Test(arguments: [
        "", "volume", "events", "help volume", "volume start", "volume start gv0 --help",
        "volume list --timeout 0", "volume set gv0 key --version", "volume set gv0 key -h",
        "volume set gv0 --generate-completion-script bash",
    ])
    func helpAndErrorsAreLeftToTheWholeTree(line: String) { #expect(!parses(line)) }
}

import ArgumentParser
import CLICommands
import FoundationEssentials
import Testing

/// Every `glustercli` example in the manual and in the help is accepted by the real parser.
@Suite struct ExampleTests {
    private static let root = #filePath.split(separator: "/", omittingEmptySubsequences: false)
        .dropLast(4).joined(separator: "/")

    @Test func examplesInTheManualParse() throws {
        let pages = try FileManager.default.subpathsOfDirectory(atPath: Self.root + "/docs")
            .filter { $0.hasSuffix(".md") }.map { "docs/" + $0 }
        var count = 0
        for page in pages + ["README.md"] {
            let text = try String(contentsOfFile: Self.root + "/" + page, encoding: .utf8)
            for example in Self.examples(in: text, after: /(?: {4,}|\t)(?:\w*[#$] )?/) {
                count += 1
                #expect(Self.problem(with: example) == nil, "\(page): \(example)")
            }
        }
        #expect(count > 150)
    }

    @Test func examplesInTheHelpParse() {
        let texts = HelpTextTests.commands().map { $0.configuration.discussion }
        let examples = texts.flatMap { Self.examples(in: $0, after: /Example: | +/) }
        #expect(examples.count > 150)
        for example in examples { #expect(Self.problem(with: example) == nil, "\(example)") }
    }

    @Test(arguments: ["volume craete gv0", "volume start", "volume list --wide", "task list a b c"])
    func mistakesAreDetected(example: String) {
        #expect(Self.problem(with: example[...]) != nil)
    }

    /// Returns the arguments of each command line, with continuation lines joined.
    private static func examples(in text: String, after prefix: Regex<Substring>) -> [Substring] {
        text.replacing("\\\n", with: " ").split(separator: "\n").compactMap { line in
            guard line.contains("glustercli "), let start = line.prefixMatch(of: prefix) else {
                return nil
            }
            // In a diagram, the name is followed by a line instead of a command.
            return line[start.range.upperBound...].wholeMatch(of: /glustercli ([a-z-].*)/)?.1
        }
    }

    private static func problem(with example: Substring) -> String? {
        let arguments = example.matches(of: /(?:'[^']*'|"[^"]*"|\$\([^)]*\)|[^\s'"])+/).map(\.0)
            .prefix { $0.prefixMatch(of: /[#|&<>;]|2>/) == nil }
            .map { String($0.filter { $0 != "'" && $0 != "\"" }) }
        do {
            let ordered = try CommandArguments.ordered(Array(arguments))
            let direct = DirectParser.command(ordered)
            let whole = Result { try Glustercli.parseAsRoot(ordered) }
            if let direct, "\(direct)" != (try? "\(whole.get())") {
                Issue.record("the two parsers disagree about \(example)")
            }
            _ = try whole.get()
            return nil
        } catch {
            return Glustercli.exitCode(for: error).isSuccess ? nil : Glustercli.message(for: error)
        }
    }
}

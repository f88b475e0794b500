import ArgumentParser
import CLICommands
import Testing

@Suite struct HelpTextTests {
    static func commands(
        below command: any ParsableCommand.Type = Glustercli.self
    ) -> [any ParsableCommand.Type] {
        command.configuration.subcommands.flatMap { [$0] + commands(below: $0) }
    }

    @Test func commonOptionsAreListedOnlyAtTheTopLevel() {
        let top = HelpText.shortened(Glustercli.helpMessage())
        #expect(top == HelpText.top)
        #expect(top.ranges(of: "--token-file <file>").count == 1)
        for command in Self.commands() where command.configuration.subcommands.isEmpty {
            let help = HelpText.shortened(Glustercli.helpMessage(for: command))
            #expect(!help.contains("--token-file <file>"), "\(command)")
            #expect(help.contains("Run glustercli --help for common options"), "\(command)")
        }
    }

    @Test func topLevelHelpStartsWithDailyWorkAndHidesAliases() {
        #expect(HelpText.top.contains("EVERYDAY SUBCOMMANDS:\n  status "))
        #expect(!HelpText.top.contains("\n  pool "))
        for command in Self.commands() {
            #expect(command.configuration.aliases.isEmpty, "move \(command)'s to Aliases.swift")
        }
    }

    @Test func commandSpecificOptionsAreStillListed() throws {
        let command = try #require(
            Self.commands().first { CommandArguments.name(of: $0) == "glustercli peer replace" })
        let help = HelpText.shortened(Glustercli.helpMessage(for: command))
        #expect(help.contains("  --code ") && help.contains("  --dry-run "))
    }

    /// ArgumentParser wraps without indentation, which breaks the columns of a list.
    @Test func listsOfActionsFitIn80Columns() {
        for command in Self.commands() {
            for line in command.configuration.discussion.split(separator: "\n")
            where line.hasPrefix("  ") && !line.contains("glustercli ") {
                #expect(line.count < 80, "\(command): \(line)")
            }
        }
    }

    @Test(arguments: [
        ("import back", "import rollback"), ("trash keep 1d", "trash retention 1d"),
        ("events webhooks", "events webhook-list"), ("import bac", "import rollback"),
        ("events webhook-del http://h", "events webhook-delete http://h"),
        ("certificate create c --folder /d", "certificate create c --directory /d"),
    ])
    func oldNamesStillWork(old: String, new: String) throws {
        let parsed = try [old, new].map { line in
            let arguments = line.split(separator: " ").map(String.init)
            return "\(try Glustercli.parseAsRoot(CommandArguments.ordered(arguments)))"
        }
        #expect(parsed[0] == parsed[1])
    }
}

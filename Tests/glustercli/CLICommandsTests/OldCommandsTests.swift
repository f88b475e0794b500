import ArgumentParser
import FoundationEssentials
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

    @Test func everyReleasedCommandPrefixAndFlagIsAccepted() throws {
        let directory = #filePath.split(separator: "/").dropLast(2).joined(separator: "/")
        let text = try String(
            contentsOfFile: "/\(directory)/released-commands.txt", encoding: .utf8)
        let lines = text.split(separator: "\n").filter { !$0.hasPrefix("#") }
        #expect(lines.count > 190)
        for line in lines {
            let sides: [[String]] = line.split(separator: "=").map { Self.split(String($0)) }
            let path = sides[1].filter { !$0.hasPrefix("-") }
            let flags = sides[1].filter { $0.hasPrefix("-") }
            var ordered: [String] = []
            for extra in 0...15 {
                let typed: [String] = sides[0].map { Self.abbreviated($0, extra: extra) }
                ordered = try CommandArguments.ordered(typed + flags)
                #expect(Array(ordered.dropLast(flags.count)) == path, "\(typed)")
            }
            let help = Self.command(at: path)?.helpMessage(includeHidden: true, columns: 200) ?? ""
            let options = help.split(separator: "\n").filter { $0.hasPrefix("  -") }
            let known = Set(options.flatMap { $0.split(whereSeparator: { " ,/".contains($0) }) })
            #expect(!known.isEmpty, "\(line)")
            for flag in ordered.suffix(flags.count) {
                #expect(known.contains(flag[...]), "\(line)")
            }
        }
    }

    @Test(arguments: [
        ("backup schedule gv0 --every 1d", "backup schedule set gv0 --every 1d"),
        ("backup schedule --every=1d --store", "backup schedule set --every=1d --store"),
        ("backup schedule set --store --every 1d", "backup schedule set --store --every 1d"),
        ("backup schedule set --every 1d gv0", "backup schedule set --every 1d gv0"),
        // Volumes that are named like verbs.
        ("backup schedule set --every 1d", "backup schedule set set --every 1d"),
        ("backup schedule delete --every 1d", "backup schedule set delete --every 1d"),
        ("backup schedule help --every 1d", "backup schedule set help --every 1d"),
        ("-y backup unschedule gv0 --target t", "backup schedule delete -y gv0 --target t"),
        ("volume create v --size 1G --limit-peers=a", "volume create v --size 1G --nodes=a"),
        ("user token create -- --note", "user token create -- --note"),
    ])
    func argumentsKeepTheirMeaning(old: String, new: String) throws {
        let ordered = try CommandArguments.ordered(Self.split(old))
        #expect(ordered == Self.split(new))
        _ = try Glustercli.parseAsRoot(ordered)
    }

    private static func split(_ line: String) -> [String] {
        line.split(separator: " ").map(String.init)
    }

    /// Turns `vol[ume]` into `vol` and up to `extra` more letters.
    private static func abbreviated(_ pattern: String, extra: Int) -> String {
        let required = pattern.prefix(while: { $0 != "[" }).count
        let whole: String = pattern.filter { $0 != "[" && $0 != "]" }
        return String(whole.prefix(required + extra))
    }

    private static func command(at path: [String]) -> (any ParsableCommand.Type)? {
        var command: (any ParsableCommand.Type)? = Glustercli.self
        for name in path {
            command = command?.configuration.subcommands.first { $0.isCalled(name) }
        }
        return command
    }
}

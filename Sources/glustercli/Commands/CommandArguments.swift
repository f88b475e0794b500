package import ArgumentParser
import CLIClient
package import GD2Error

/// Turns a command line into what ArgumentParser expects. Common options may come before the
/// command, as in gluster's `--mode=script volume stop gv0`, and `help` after a noun. The error for
/// an unknown command lists the valid ones.
package enum CommandArguments {
    /// Options of ``CommonOptions`` that take a value.
    private static let valued: Set<String> = [
        "-o", "--output", "--endpoint", "--timeout", "--mode", "--user", "--secret-file",
        "--cacert", "--fields", "--token-file", "--client-cert", "--client-key",
        "--idempotency-key",
    ]
    private static let flags: Set<String> = ["-y", "--yes", "--insecure"]

    /// gluster commands that gd2 does not implement. They get a specific error.
    private static let missing: Set<String> = [

        "volume log", "volume sync",
        "volume geo-replication", "volume tier", "global", "get-state",
    ]

    /// Ambiguous prefixes, and the command that each one selects.
    private static let preferred = ["stat": "status", "exp": "explain"]

    /// How much of an argument an error message shows.
    private static let shownBytes = 200

    /// Decodes the arguments. Swift's own `CommandLine.arguments` would silently change those that
    /// aren't UTF-8, so they could refer to a different object.
    package static func decoded(_ arguments: [[UInt8]]) throws(GD2Error) -> [String] {
        var argv: [String] = []
        for (index, argument) in arguments.enumerated() {
            guard let word = String(validating: argument, as: UTF8.self) else {
                throw GD2Error(
                    .invalid, "argument \(index + 1) (\"\(shown(argument))\") is not valid UTF-8")
            }
            argv.append(word)
        }
        return argv
    }

    /// Safe for a terminal: printable ASCII, and other bytes as `\xHH`.
    private static func shown(_ argument: [UInt8]) -> String {
        argument.prefix(shownBytes).map { byte in
            (0x20..<0x7f).contains(byte)
                ? String(decoding: [byte], as: UTF8.self)
                : "\\x" + String(byte >> 4, radix: 16) + String(byte & 15, radix: 16)
        }.joined() + (argument.count > shownBytes ? "…" : "")
    }

    package static func ordered(_ arguments: [String]) throws(GD2Error) -> [String] {
        guard !arguments.prefix(while: { $0 != "--" }).contains("--xml") else {
            throw GD2Error(.invalid, "glustercli does not support --xml; use -o json")
        }
        var (options, rest) = leadingOptions(arguments)
        var command: any ParsableCommand.Type = Glustercli.self
        var path: [String] = []
        var help: [String] = []
        while !command.configuration.subcommands.isEmpty, let word = rest.first {
            let names: [String]
            if Aliases.omitsSet(rest, after: path) {
                names = ["set"]
            } else if word == "help", help.isEmpty {
                help = [rest.removeFirst()]
                continue
            } else if let found = resolve(word, below: command, path) {
                names = found.split(separator: " ").map(String.init)
                rest.removeFirst()
            } else {
                guard !word.hasPrefix("-"), help.isEmpty,
                    command.configuration.defaultSubcommand == nil
                else { break }
                throw unknown(word, in: command, path)
            }
            for name in names {
                command = command.configuration.subcommands.first { $0.isCalled(name) } ?? command
            }
            path += names
        }
        if !help.isEmpty { return help + path + Array(rest) }
        return path + options + Aliases.renamingFlags(rest, of: path)
    }

    /// Returns the full command name, such as `glustercli volume create`.
    package static func name(of command: any ParsableCommand.Type) -> String {
        func path(from node: any ParsableCommand.Type) -> [String]? {
            let rest = node == command ? [] : node.configuration.subcommands.compactMap(path).first
            return rest.map { [node.configuration.commandName ?? ""] + $0 }
        }
        return (path(from: Glustercli.self) ?? []).joined(separator: " ")
    }

    /// Returns the subcommand that a name, an alias or, as in gluster, a prefix selects.
    private static func resolve(
        _ word: String, below command: any ParsableCommand.Type, _ path: [String]
    ) -> String? {
        let all = command.configuration.subcommands
        if all.contains(where: { $0.isCalled(word) }) { return word }
        let aliases = Aliases.commands(below: path)
        if let name = aliases[word] { return name }
        let names: [String] = all.compactMap { $0.configuration.commandName }
        if let name = preferred[word], names.contains(name) { return name }
        var begun = Set(names.filter { $0.hasPrefix(word) })
        if begun.isEmpty { begun = Set(aliases.filter { $0.key.hasPrefix(word) }.values) }
        return begun.count == 1 && word.utf8.count >= 3 ? begun.first : nil
    }

    private static func leadingOptions(
        _ arguments: [String]
    ) -> (options: [String], rest: ArraySlice<String>) {
        var options: [String] = []
        var rest = arguments[...]
        while let word = rest.first {
            let name = word.prefix { $0 != "=" }
            guard valued.contains(String(name)) || flags.contains(word) else { break }
            options.append(word)
            rest.removeFirst()
            if name == word, valued.contains(word), let value = rest.popFirst() {
                options.append(value)
            }
        }
        return (options, rest)
    }

    private static func unknown(
        _ word: String, in command: any ParsableCommand.Type, _ path: [String]
    ) -> GD2Error {
        let typed = (path + [word]).joined(separator: " ")
        if missing.contains(typed) {
            return GD2Error(.invalid, "gluster's \"\(typed)\" is not available in gd2 yet")
        }
        let names = command.configuration.subcommands.filter { $0.configuration.shouldDisplay }
            .map { $0.configuration.commandName ?? "" }
        return GD2Error(
            .invalid,
            "unknown command \"\(typed)\"; valid commands: "
                + names.joined(separator: ", "))
    }
}

extension ParsableCommand {
    static func isCalled(_ word: String) -> Bool {
        configuration.commandName == word
    }
}

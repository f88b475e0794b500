package import ArgumentParser

/// Parses a command line with only the command that it names. For each nested command,
/// ArgumentParser would otherwise search the tree of all commands several times.
package enum DirectParser {
    /// Stands in for all commands above the named one.
    private struct Root: ParsableCommand {
        @TaskLocal static var subcommands: [any ParsableCommand.Type] = []

        /// With a super-command, ArgumentParser does not parse the flags for completion scripts.
        static var configuration: CommandConfiguration {
            CommandConfiguration(
                commandName: "glustercli", _superCommandName: "",
                version: Glustercli.configuration.version, subcommands: subcommands)
        }

        init() {}
        init(from decoder: any Decoder) {}
    }

    /// Returns the command that ``Glustercli`` would parse. Returns nil for everything that needs
    /// the whole tree: help, completion and usage errors.
    package static func command(_ arguments: [String]) -> (any ParsableCommand)? {
        guard !arguments.contains(where: { $0.hasPrefix("--generate-completion-script") }) else {
            return nil
        }
        var named: any ParsableCommand.Type = Glustercli.self
        var rest = arguments[...]
        while case let subcommands = named.configuration.subcommands, !subcommands.isEmpty {
            guard hasNoOptions(named), let word = rest.popFirst(),
                let next = subcommands.first(where: { $0.isCalled(word) })
            else { return nil }
            named = next
        }
        let command = Root.$subcommands.withValue([named]) {
            try? Root.parseAsRoot([named._commandName] + rest)
        }
        guard let command, type(of: command) == named else { return nil }
        return command
    }

    private static func hasNoOptions<Command: ParsableCommand>(_: Command.Type) -> Bool {
        MemoryLayout<Command>.size == 0
    }
}

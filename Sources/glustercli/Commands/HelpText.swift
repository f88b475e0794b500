import ArgumentParser
import CLIClient
import Formats

/// Lists the common options once, in `glustercli --help`, instead of in every command's help.
///
/// Hiding them with ArgumentParser's `visibility` would also remove them from shell completion and
/// from the manual pages.
package enum HelpText {
    /// Faster than the generic command that ArgumentParser would wrap the options in.
    private struct Common: ParsableCommand {
        static let configuration = CommandConfiguration(commandName: "common", usage: "")
        @OptionGroup var options: CommonOptions
    }

    private static let pointer = "Run glustercli --help for common options, such as -o and --yes."

    /// The output of `glustercli --help`.
    package static var top: String {
        Glustercli.helpMessage() + "\n\nCOMMON OPTIONS:\n" + commonOptions
    }

    /// Rewrites help that ArgumentParser generated. Other text is returned unchanged.
    package static func shortened(_ help: String) -> String {
        if help == Glustercli.helpMessage() { return top }
        guard let range = help.firstRange(of: commonOptions) else { return help }
        return help[..<range.lowerBound] + help[range.upperBound...] + "\n" + pointer
    }

    /// The lines that describe ``CommonOptions``.
    private static var commonOptions: String {
        Common.helpMessage().nonEmptyLines
            .drop { $0 != "OPTIONS:" }.dropFirst()
            .prefix { !$0.hasPrefix("  -h, --help") }
            .map { $0 + "\n" }.joined()
    }
}

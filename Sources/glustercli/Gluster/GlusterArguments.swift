import ArgumentParser
import CLIClient

/// The arguments that a verb passes to an operation, without glustercli's short options (`-y`,
/// `-o FORMAT` and `-f`). Errors have ArgumentParser's wording, which scripts may match.
struct GlusterArguments {
    /// What a verb accepts besides `-y` and `-o`.
    enum Extra {
        case none
        /// `-f`.
        case force
        /// Arguments with a leading hyphen, such as the option value `-1`.
        case hyphens
    }

    private struct ForcedOptions: ParsableArguments {
        @OptionGroup var common: CommonOptions
        @OptionGroup var forced: ForceOption
    }

    let arguments: [String]
    let common: CommonOptions
    let isForced: Bool

    /// `required` names the mandatory arguments, for error messages. `most` is the maximum count.
    init(
        _ given: [String], _ call: GlusterCall, required: [String] = ["<name>"], most: Int = .max,
        accepting extra: Extra = .none
    ) throws {
        var arguments: [String] = []
        var options = call.options
        var rest = given[...]
        while let word = rest.popFirst() {
            if word == "-o" {
                options += [word] + rest.prefix(1)
                rest = rest.dropFirst()
            } else if extra == .hyphens ? word == "-y" : word.hasPrefix("-") && word != "-" {
                options.append(word)
            } else {
                arguments.append(word)
            }
        }
        if let missing = required.dropFirst(arguments.count).first {
            throw Refusal("Missing expected argument '\(missing)'")
        }
        if extra == .force {
            let parsed = try ForcedOptions.parse(options)
            (common, isForced) = (parsed.common, parsed.forced.force)
        } else {
            (common, isForced) = (try CommonOptions.parse(options), false)
        }
        let extras = arguments.dropFirst(most).map { "'\($0)'" }
        guard extras.isEmpty else {
            throw Refusal(
                extras.count == 1
                    ? "Unexpected argument \(extras[0])"
                    : "\(extras.count) unexpected arguments: \(extras.joined(separator: ", "))")
        }
        self.arguments = arguments
    }

    /// The first argument.
    var name: String { arguments[0] }

    func arguments(from index: Int) -> [String] { Array(arguments.dropFirst(index)) }

    /// Runs an operation without printing its report, because `gluster` words the result
    /// differently.
    func run(_ operation: ReportOperation) async throws { _ = try await operation.run(common) }

    /// Runs an operation whose text is the same in `gluster`. Returns nil, as nothing is left to
    /// print.
    func show(_ operation: ReportOperation) async throws -> Reply? {
        try await common.show(operation)
        return nil
    }
}

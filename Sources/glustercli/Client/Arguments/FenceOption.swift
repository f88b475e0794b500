package import ArgumentParser

/// For commands that change which bricks a volume has.
package struct FenceOption: ParsableArguments {
    @Option(
        help: ArgumentHelp(
            "A node that does not answer, and that no client can reach before it has learned of "
                + "the change; can be repeated.", valueName: "host"))
    package var fence: [String] = []

    package init() {}

    /// The value of `fence` in a request.
    package var field: [String]? { fence.isEmpty ? nil : fence }
}

package import ArgumentParser

/// For commands that change which bricks a volume has.
package struct FenceOption: ParsableArguments {
    @Option(
        help: ArgumentHelp(
            "Make the change even though the given host is unreachable. You must keep clients "
                + "from connecting to the host until it has received the change. Can be repeated.",
            valueName: "host"))
    package var fence: [String] = []

    package init() {}

    /// The value of `fence` in a request.
    package var field: [String]? { fence.isEmpty ? nil : fence }
}

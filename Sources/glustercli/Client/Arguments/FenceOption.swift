package import ArgumentParser

/// For commands that change which bricks a volume has.
package struct FenceOption: ParsableArguments {
    @Option(
        help: ArgumentHelp(
            "Make the change without this unreachable host. Writes can be lost if clients "
                + "use the host before it receives the change, so keep it powered off or blocked "
                + "from clients until it can reach the other nodes again. Can be repeated.",
            valueName: "host"))
    package var fence: [String] = []

    package init() {}

    /// The value of `fence` in a request.
    package var field: [String]? { fence.isEmpty ? nil : fence }
}

package import ArgumentParser

/// For commands that change which bricks a volume has.
package struct FenceOption: ParsableArguments {
    @Option(
        help: ArgumentHelp(
            "Make the change even though the given host is unreachable. Keep the host "
                + "powered off or cut off from clients until it can receive the change from the "
                + "other nodes; otherwise, writes can be lost. Can be repeated.",
            valueName: "host"))
    package var fence: [String] = []

    package init() {}

    /// The value of `fence` in a request.
    package var field: [String]? { fence.isEmpty ? nil : fence }
}

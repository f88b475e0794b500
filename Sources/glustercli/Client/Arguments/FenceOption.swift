package import ArgumentParser

/// For commands that change which bricks a volume has.
package struct FenceOption: ParsableArguments {
    @Option(
        help: ArgumentHelp(
            "Make the change even though HOST is unreachable. First power it off or block "
                + "clients from reaching it. Writes can be lost if clients use HOST before it "
                + "has reconnected to the other nodes. Repeat for each unreachable node.",
            valueName: "host"))
    package var fence: [String] = []

    package init() {}

    /// The value of `fence` in a request.
    package var field: [String]? { fence.isEmpty ? nil : fence }
}

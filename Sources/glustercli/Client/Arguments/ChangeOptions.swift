package import ArgumentParser

/// The flags of every command that changes something.
package struct ChangeOptions: ParsableArguments {
    @Flag(help: "Only show what would change. Exit with status 3 if anything would change.")
    package var dryRun = false

    package init() {}
}

/// The flag equivalent of a trailing `force` argument.
package struct ForceOption: ParsableArguments {
    @Flag(
        name: [.customShort("f"), .long],
        help: "Force the operation. Same as ending the command with \"force\".")
    package var force = false

    package init() {}
}

/// The flags of every command whose change is a job.
package struct JobOptions: ParsableArguments {
    @OptionGroup package var change: ChangeOptions

    @Flag(
        name: .customLong("async"),
        help: "Print the job ID instead of waiting for the job to finish.")
    package var isAsync = false

    package init() {}

    package var dryRun: Bool { change.dryRun }
}

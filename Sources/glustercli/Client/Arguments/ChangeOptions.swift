package import ArgumentParser

/// The flags of every command that changes something.
package struct ChangeOptions: ParsableArguments {
    @Flag(
        help: "Only show what would change; the exit status is 3 if something would.")
    package var dryRun = false

    package init() {}
}

/// The word `force` at the end of a command, as a flag.
package struct ForceOption: ParsableArguments {
    @Flag(name: [.customShort("f"), .long], help: "Same as force at the end.")
    package var force = false

    package init() {}
}

/// The flags of every command whose change is a job.
package struct JobOptions: ParsableArguments {
    @OptionGroup package var change: ChangeOptions

    @Flag(
        name: .customLong("async"),
        help: "Print the job's id instead of waiting for the job to end.")
    var isAsync = false

    package init() {}

    package var dryRun: Bool { change.dryRun }
}

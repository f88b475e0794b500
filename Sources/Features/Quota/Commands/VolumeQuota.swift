import ArgumentParser
import CLIClient

/// gluster's form of ``QuotaCommand``.
struct VolumeQuota: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "quota",
        abstract: "Limit the size or file count of directories.",
        discussion: """
            Example:
              glustercli volume quota gv0 enable
              glustercli volume quota gv0 limit-usage /home/ann 10GB 90%
              glustercli volume quota gv0 list
            When you enable quota, gd2 counts the existing files. Until the count finishes, the \
            reported usage is too low.
            Actions:
              enable, disable           turn quota on or off; disable removes all limits
              status                    show the progress of the count
              limit-usage PATH SIZE [PERCENT]
              limit-objects PATH NUMBER [PERCENT]
                                        limit the size or the number of entries in PATH;
                                        bricks log a warning above PERCENT of the limit
              remove PATH, remove-objects PATH
              list [PATH ...], list-objects [PATH ...]
                                        show limits and usage; defaults to all limits
              default-soft-limit PERCENT
              soft-timeout TIME, hard-timeout TIME
                                        how long bricks cache a directory's usage while it
                                        is below (soft) or above (hard) its soft limit
              alert-time TIME           how often the warning is repeated
            """, shouldDisplay: false)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Argument(help: "The volume's name.", completion: .volumes) var name: String
    @Argument(help: "The action to run.") var action: String
    @Argument(help: "The action's arguments.") var values: [String] = []

    func run() async throws {
        try await running {
            try checkVolumeName(name)
            let parsed = try QuotaAction(action, values)
            var names = BrickNames()
            if case .status = parsed { names = try await common.brickNames(of: name) }
            try await common.apply(parsed.operation(on: name, names: names), change)
        }
    }
}

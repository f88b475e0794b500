import ArgumentParser
import CLIClient

struct VolumeQuota: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "quota",
        abstract: "Limit what directories may hold.",
        discussion: """
            Example:
              glustercli volume quota gv0 enable
              glustercli volume quota gv0 limit-usage /home/ann 10GB 90%
              glustercli volume quota gv0 list
            Once enabled, the files that the volume has already are counted; until that is done, \
            directories seem to hold less than they do.
            Actions:
              enable, disable           disable removes all limits, too
              status                    how far the counting is
              limit-usage PATH SIZE [PERCENT]
              limit-objects PATH NUMBER [PERCENT]
                                        files and directories below PATH; from PERCENT of a limit \
            on, bricks log a warning
              remove PATH, remove-objects PATH
              list [PATH ...], list-objects [PATH ...]
                                        without a path, those with a limit
              default-soft-limit PERCENT
              soft-timeout TIME, hard-timeout TIME
                                        how long bricks trust what they know of a directory below, \
            and above, its soft limit
              alert-time TIME           how often the warning is repeated
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Argument(help: "The volume's name.", completion: .volumes) var name: String
    @Argument(help: "What to do.") var action: String
    @Argument(help: "What the action needs.") var values: [String] = []

    func run() async throws {
        try await running {
            try checkVolumeName(name)
            try await common.apply(QuotaAction(action, values).operation(on: name), change)
        }
    }
}

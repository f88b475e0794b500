import ArgumentParser
import CLIClient
import RESTAPI

struct VolumeHeal: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "heal",
        abstract: "Repair copies that missed writes, or show how many wait.",
        discussion: """
            Example:
              glustercli volume heal gv0 info summary
              glustercli volume heal gv0
            The self-heal daemons repair files by themselves; without an action, what waits is \
            tried at once.
            Actions:
              info           the files and directories that each brick has noted
              info summary   what each brick has noted that others lack; the name may be all
              file FILE      heal this file or directory now
              info split-brain
                             files without a newest copy, of which you have to choose one:
              split-brain latest-mtime FILE
              split-brain bigger-file FILE
              split-brain source-brick HOST:BRICK [FILE]
                             keep that copy of the file, or that brick's copies of all files
              full           compare all files of the volume, as after a disk lost some
              enable, disable
                             switch the self-heal daemons on or off
              granular-entry-heal enable, disable
                             note the missing names of directories, which then heal faster
              statistics     the latest rounds of the self-heal daemons
              statistics heal-count [replica HOST:BRICK]
                             how many files each brick has noted
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Argument(help: "The volume's name.", completion: .volumes) var name: String
    @Argument(help: "What to do.") var action: [String] = []

    func run() async throws {
        try await running {
            if name == "all", try HealAction(action) == .summary { return try await showAll() }
            try checkVolumeName(name)
            try await common.apply(HealAction(action).operation(on: name), change)
        }
    }

    private func showAll() async throws {
        let all = try await common.client.get(API.healSummary())
        let waiting = all.filter { $0.bricks.contains { $0.pendingEntries != 0 } }
        try render(all, as: common.output, names: waiting.map(\.volume)) {
            Table(headers: ["VOLUME", "ONLINE", "ENTRIES"], rows: all.map(\.row)).text
        }
    }
}

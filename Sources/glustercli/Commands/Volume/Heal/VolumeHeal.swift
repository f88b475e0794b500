import ArgumentParser
import CLIClient
import RESTAPI

struct VolumeHeal: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "heal",
        abstract: "Heal bricks that missed writes, or show pending heals.",
        discussion: """
            Example:
              glustercli volume heal gv0 info summary
              glustercli volume heal gv0
            The self-heal daemons repair files automatically. If you specify no action, this \
            command starts healing all pending entries now.
            Actions:
              info           list each brick's files and directories that need healing
              info summary   count each brick's pending entries
                             (use "all" as the volume name to check every volume)
              file FILE      heal this file or directory now
              info split-brain
                             list files in split brain; to resolve them, use one of:
              split-brain latest-mtime FILE
                             keep the most recently modified replica of FILE
              split-brain bigger-file FILE
                             keep the largest replica of FILE
              split-brain source-brick HOST:BRICK [FILE]
                             keep this brick's replica of FILE; if you omit FILE, do so
                             for all files in split brain
              full           scan the whole volume, for example after data loss on a disk
              enable, disable
                             enable or disable the self-heal daemons
              granular-entry-heal enable, disable
                             track changes per directory entry, so directories heal faster
              statistics     show the most recent crawls of the self-heal daemons
              statistics heal-count [replica HOST:BRICK]
                             show the number of pending entries on each brick
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Argument(help: "The volume's name.", completion: .volumes) var name: String
    @Argument(help: "The action to perform.") var action: [String] = []

    func run() async throws {
        try await running {
            if name == "all", try HealAction(action) == .summary { return try await showAll() }
            try checkVolumeName(name)
            let parsed = try HealAction(action)
            let names = parsed == .statistics ? try await common.brickNames(of: name) : BrickNames()
            try await common.apply(parsed.operation(on: name, names: names), change)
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

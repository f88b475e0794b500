import ArgumentParser

struct ImportCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "import", abstract: "Import volumes from glusterd.",
        discussion: """
            Example:
              glustercli import check
              glustercli import start
            """,
        subcommands: [
            ImportCheckCommand.self, ImportStartCommand.self, ImportStatusCommand.self,
            ImportBackCommand.self, ImportFinishCommand.self, ImportVolumesCommand.self,
        ])
}

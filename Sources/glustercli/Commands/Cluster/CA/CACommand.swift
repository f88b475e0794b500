import ArgumentParser

struct CACommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "ca", abstract: "Manage the CAs that sign the nodes' certificates.",
        discussion: """
            Example:
              glustercli cluster ca show
              glustercli cluster ca rotate
            """,
        subcommands: [CAShow.self, CARotate.self])
}

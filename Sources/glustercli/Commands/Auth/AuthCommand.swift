import ArgumentParser

struct AuthCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "auth", abstract: "Check permissions.",
        discussion: "Example: glustercli auth can-i volume stop gv0",
        subcommands: [AuthCanI.self])
}

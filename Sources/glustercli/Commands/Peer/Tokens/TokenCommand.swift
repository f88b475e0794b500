import ArgumentParser

struct TokenCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "token", abstract: "Manage tokens that let new nodes join.",
        discussion: "Example: glustercli peer token create --valid 1h",
        subcommands: [TokenCreate.self, TokenList.self, TokenShow.self, TokenRevoke.self])
}

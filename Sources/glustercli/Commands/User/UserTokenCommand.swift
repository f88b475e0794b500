import ArgumentParser

struct UserTokenCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "token", abstract: "Manage the tokens of users.",
        discussion: "Example: glustercli user token list",
        subcommands: [
            UserTokenCreate.self, UserTokenList.self, UserTokenShow.self, UserTokenRevoke.self,
        ])
}

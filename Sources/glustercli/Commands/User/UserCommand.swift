import ArgumentParser

struct UserCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "user", abstract: "Manage users of the REST API.",
        discussion: "Example: glustercli user list",
        subcommands: [
            UserCreate.self, UserSet.self, UserList.self, UserShow.self, UserDelete.self,
            UserTokenCommand.self,
        ])
}

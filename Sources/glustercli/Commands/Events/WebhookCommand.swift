import ArgumentParser

struct WebhookCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "webhook", abstract: "Send events to HTTP endpoints.",
        discussion: "Example: glustercli events webhook list",
        subcommands: [
            WebhookAdd.self, WebhookList.self, WebhookShow.self, WebhookTest.self,
            WebhookDelete.self,
        ])
}

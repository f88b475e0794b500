import ArgumentParser

struct EventsCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "events", abstract: "Show cluster events, and manage webhooks and e-mail.",
        discussion: """
            Example:
              glustercli events
              glustercli events --follow
              glustercli events webhook-add https://hooks.example/gluster --secret SECRET
            """,
        subcommands: [
            EventsList.self, WebhookAdd.self, WebhookDelete.self, WebhookList.self,
            WebhookTest.self, EmailCommand.self,
        ], defaultSubcommand: EventsList.self, aliases: ["event"])
}

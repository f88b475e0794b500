import ArgumentParser

struct EventsCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "events", abstract: "Show cluster events, and manage webhooks and e-mail.",
        discussion: """
            Example:
              glustercli events
              glustercli events --follow
              glustercli events webhook create https://hooks.example/gluster --secret SECRET
            """,
        subcommands: [EventsList.self, WebhookCommand.self, EmailCommand.self],
        defaultSubcommand: EventsList.self)
}

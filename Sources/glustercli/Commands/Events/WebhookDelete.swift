import ArgumentParser
import CLIClient
import RESTAPI

struct WebhookDelete: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "webhook-del", abstract: "Send no more events to a URL.",
        discussion: "Example: glustercli events webhook-del https://hooks.example/gluster",
        aliases: ["webhook-delete"])
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Argument(help: "The webhook's URL, as in events webhooks.") var url: String

    func run() async throws {
        try await running {
            try await common.apply(
                API.webhookDelete(body: WebhookReq(url: url)), change,
                outcome: "\(url) is not sent events any more")
        }
    }
}

import ArgumentParser
import CLIClient
import RESTAPI

struct WebhookDelete: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "delete", abstract: "Delete a webhook.",
        discussion: "Example: glustercli events webhook delete https://hooks.example/gluster")
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Argument(help: "The webhook's URL, as shown by glustercli events webhook list.") var url:
        String

    func run() async throws {
        try await running {
            try await common.apply(
                API.webhookDelete(body: WebhookReq(url: url)), change,
                outcome: "webhook \(url) deleted")
        }
    }
}

import ArgumentParser
import CLIClient
import RESTAPI

struct WebhookShow: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "show", abstract: "Show a webhook and its failed deliveries.",
        discussion: "Example: glustercli events webhook show https://hooks.example/gluster")
    @OptionGroup var common: CommonOptions
    @Argument(help: "The webhook's URL.", completion: .names(in: API.webhookStatus(), field: "url"))
    var url: String

    func run() async throws {
        try await running {
            let all = try await common.client.get(API.webhookStatus())
            try common.showItem("events webhook", url, in: all) { $0.url }
        }
    }
}

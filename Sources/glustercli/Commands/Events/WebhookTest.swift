import ArgumentParser
import CLIClient
import RESTAPI

struct WebhookTest: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "webhook-test", abstract: "Let every node send one event to a URL.",
        discussion: """
            Example: glustercli events webhook-test https://hooks.example/gluster
            The event is called test. The URL need not be a webhook yet.
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var proof: WebhookProof
    @Argument(help: "Where to.") var url: String

    func run() async throws {
        try await running {
            let request = API.webhookTest(body: try proof.request(url))
            try await common.client.send(request)
            try common.say("\(url) takes events from all nodes")
        }
    }
}

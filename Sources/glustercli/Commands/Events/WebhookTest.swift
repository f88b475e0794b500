import ArgumentParser
import CLIClient
import RESTAPI

struct WebhookTest: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "test", abstract: "Send a test event to a URL from every node.",
        discussion: """
            Example: glustercli events webhook test https://hooks.example/gluster
            The event is named "test". You can test a URL before you add it as a webhook.
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var proof: WebhookProof
    @Argument(help: "The URL to test.") var url: String

    func run() async throws {
        try await running {
            let request = API.webhookTest(body: try proof.request(url))
            try await common.client.send(request)
            try common.printOutcome("\(url) accepted the test event from all nodes")
        }
    }
}

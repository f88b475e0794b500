import ArgumentParser
import CLIClient
import RESTAPI

struct WebhookList: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "list", abstract: "List webhooks and their failed deliveries.",
        discussion: """
            Example:
              glustercli events webhook list
              glustercli events webhook list -o json | jq '.[].failed'
            """)
    @OptionGroup var common: CommonOptions

    func run() async throws {
        try await running {
            let found = try await common.client.get(API.webhookStatus())
            try render(found, as: common.output, names: found.map(\.url)) { Self.text(found) }
        }
    }

    static func text(_ webhooks: [WebhookInfo]) -> String {
        let table = Table(
            headers: ["URL", "SIGNED", "LAST DELIVERY", "WAITING", "REJECTED"],
            rows: webhooks.map { webhook in
                [
                    webhook.url, webhook.isSigned ? "yes" : "no", webhook.taken ?? "-",
                    "\(webhook.waiting)", "\(webhook.failed.count)",
                ]
            }
        ).text
        let problems = webhooks.flatMap { webhook -> [String] in
            let now = webhook.problem.map { "since \(webhook.problemSince ?? "now"): \($0)" }
            return [now].compactMap { $0 }
                + webhook.failed.map { failure in
                    let event = [failure.name, failure.id].compactMap { $0 }.joined(separator: " ")
                    return
                        "\(failure.time) \(event.isEmpty ? webhook.url : event): \(failure.error)"
                }
        }
        return table + problems.map { $0.onOneLine + "\n" }.joined()
    }
}

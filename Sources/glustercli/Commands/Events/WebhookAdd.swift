import ArgumentParser
import CLIClient
import GD2Error
import RESTAPI

/// How the receiver can tell that an event is from this cluster.
struct WebhookProof: ParsableArguments {
    @Option(
        name: [.customShort("t"), .long],
        help: "Sent with each event, as HTTP's bearer token; - reads it from standard input.")
    var bearerToken: String?
    @Option(
        name: .shortAndLong,
        help: "Event signing secret: text or whsec_BASE64. Use - to read standard input.")
    var secret: String?

    func validate() throws {
        guard bearerToken == nil || secret == nil else {
            throw ValidationError("--bearer-token and --secret exclude each other")
        }
    }

    func request(_ url: String) throws(GD2Error) -> WebhookReq {
        WebhookReq(url: url, token: try Self.read(bearerToken), secret: try Self.read(secret))
    }

    /// Other users see a command's arguments.
    private static func read(_ value: String?) throws(GD2Error) -> String? {
        guard value == "-" else { return value }
        guard let line = StandardStreams.line(limit: 4_096, waitMs: 60_000), !line.isEmpty else {
            throw GD2Error(.invalid, "standard input is empty: write the token or secret there")
        }
        return line
    }
}

struct WebhookAdd: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "webhook-add", abstract: "Send all events to a URL from now on.",
        discussion: """
            Example:
              glustercli events webhook-add https://hooks.example/gluster
              glustercli events webhook-add https://hooks.example/gluster --secret - <secret-file
            The receiver gets each event as JSON by POST, in order. Failed deliveries are \
            retried, but an event that is rejected with 400, 413, 415 or 422 is dropped.
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @OptionGroup var proof: WebhookProof
    @Argument(help: "Where to, as http://HOST:PORT/PATH or https://HOST/PATH.") var url: String

    func run() async throws {
        try await running {
            try await common.apply(
                API.webhookAdd(body: proof.request(url)), change,
                outcome: "\(url) is sent all events from now on")
        }
    }
}

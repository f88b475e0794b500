import ArgumentParser
import CLIClient
import GD2Error
import RESTAPI

/// The credentials that let a receiver verify that an event came from this cluster.
struct WebhookProof: ParsableArguments {
    @Option(
        name: [.customShort("t"), .long],
        help: "HTTP bearer token to send with each event. Use - to read it from standard input.")
    var bearerToken: String?
    @Option(
        name: .shortAndLong,
        help: ArgumentHelp(
            "Secret for signing events: plain text, or whsec_ followed by a Base64 key. "
                + "Use - to read it from standard input."))
    var secret: String?

    func validate() throws {
        guard bearerToken == nil || secret == nil else {
            throw ValidationError("--bearer-token and --secret are mutually exclusive")
        }
    }

    func request(_ url: String) throws(GD2Error) -> WebhookReq {
        WebhookReq(url: url, token: try Self.read(bearerToken), secret: try Self.read(secret))
    }

    /// Reads `-` from standard input, because arguments are visible to other users.
    private static func read(_ value: String?) throws(GD2Error) -> String? {
        guard value == "-" else { return value }
        guard let line = try StandardStreams.secret(limit: 4_096, waitMs: 60_000), !line.isEmpty
        else {
            throw GD2Error(.invalid, "cannot read the token or secret: standard input is empty")
        }
        return line
    }
}

struct WebhookAdd: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "create", abstract: "Add a webhook that receives all future events.",
        discussion: """
            Example:
              glustercli events webhook create https://hooks.example/gluster
              glustercli events webhook create https://hooks.example/gluster --secret - <secret-file
            Events are delivered in order, as JSON in POST requests. Failed deliveries are \
            retried, but an event rejected with HTTP status 400, 413, 415 or 422 is dropped.
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @OptionGroup var proof: WebhookProof
    @Argument(help: "The webhook's URL: http://HOST:PORT/PATH or https://HOST/PATH.")
    var url: String

    func run() async throws {
        try await running {
            try await common.apply(
                API.webhookAdd(body: proof.request(url)), change,
                outcome: "webhook \(url) added")
        }
    }
}

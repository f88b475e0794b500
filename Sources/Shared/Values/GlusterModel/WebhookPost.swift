/// The complete HTTP request for a webhook. The sender adds nothing to it. With an SMTP URL, the
/// body is a `MailSubmission` instead.
public struct WebhookPost: Hashable, Sendable, Codable {
    /// The method of gd2-sender that posts it and returns the HTTP status.
    public static let method = "gd2.sender.v1.Sender/Post"

    public var url: String
    public var headers: [String: String]
    public var body: String

    public init(url: String, headers: [String: String], body: String) {
        self.url = url
        self.headers = headers
        self.body = body
    }

    public var isMail: Bool { url.hasPrefix("smtp") }
    /// Extends each relay's timeout. SMTP takes many round trips, and some servers delay their
    /// greeting on purpose.
    public var extraTime: Duration { isMail ? .seconds(15) : .zero }
}

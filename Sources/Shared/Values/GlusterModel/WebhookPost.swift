/// The complete HTTP request for a webhook. The sender adds nothing to it.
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
}

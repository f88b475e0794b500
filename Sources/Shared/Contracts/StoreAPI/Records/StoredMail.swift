/// An SMTP server, with the credentials and addresses for sending through it.
public struct MailAccount: Hashable, Sendable, Codable, CustomStringConvertible {
    /// `smtp://HOST[:PORT]` or `smtps://HOST[:PORT]`.
    public var server: String
    public var from: String
    public var to: [String]
    public var requiresTLS = true
    public var user: String?
    public var password: String?
    /// PEM. If nil, the system's CAs verify the server.
    public var caCertificates: String?

    public init(server: String, from: String, to: [String]) {
        self.server = server
        self.from = from
        self.to = to
    }

    public var description: String { "\(to.joined(separator: ", ")) through \(server)" }
}

/// `webhooks/mail`: the settings for sending health events by e-mail.
public struct StoredMail: Hashable, Sendable, Codable {
    public var schema = 1
    public var account: MailAccount
    /// A message is sent once no health event has occurred for this long.
    public var delaySeconds: Int
    /// The last event before e-mail was enabled, if any.
    public var after: String?

    public init(account: MailAccount, delaySeconds: Int) {
        self.account = account
        self.delaySeconds = delaySeconds
    }
}

/// The JSON body of a `WebhookPost` to an SMTP server.
public struct MailSubmission: Hashable, Sendable, Codable {
    public var account: MailAccount
    /// The headers and the body (RFC 5322).
    public var message: String
    /// A test fails if the server rejects any recipient. Other messages go to the remaining ones.
    public var isTest: Bool

    public init(account: MailAccount, message: String, isTest: Bool) {
        self.account = account
        self.message = message
        self.isTest = isTest
    }
}

extension StoreKeys {
    /// JSON: ``StoredMail``.
    public var mail: String { webhooks + "mail" }
    /// JSON: ``StoredDelivery``.
    public var mailDelivery: String { delivery("mail") }
}

/// The settings for sending health events by e-mail. They replace all previous settings.
public struct EmailReq: Hashable, Sendable, Codable {
    /// `smtp://HOST[:PORT]` for STARTTLS, or `smtps://HOST[:PORT]` for implicit TLS.
    public var server: String
    /// The sender's address.
    public var from: String
    /// The addresses of 1 to 20 recipients.
    public var to: [String]
    /// User name for SMTP authentication. Requires `password` and TLS.
    public var user: String?
    /// Password for SMTP authentication.
    public var password: String?
    /// False sends to an `smtp://` server without encryption. The default is true.
    public var tls: Bool?
    /// CA certificates in PEM format, for a server that the nodes do not trust by default.
    public var caCertificates: String?
    /// Seconds to wait for further events before sending a message: 1 to 3600, default 90.
    public var delaySeconds: Int?

    private enum CodingKeys: String, CodingKey {
        case server, from, to, user, password, tls
        case caCertificates = "ca-certificates"
        case delaySeconds = "delay-seconds"
    }

    public init(server: String, from: String, to: [String]) {
        self.server = server
        self.from = from
        self.to = to
    }
}

/// The e-mail settings, without the password, and the delivery status.
public struct EmailInfo: Hashable, Sendable, Codable {
    /// URL of the SMTP server.
    public var server: String
    /// The sender's address.
    public var from: String
    /// The recipients' addresses.
    public var to: [String]
    /// User name for SMTP authentication, if any.
    public var user: String?
    /// True if the connection is encrypted.
    public var tls: Bool
    /// Seconds to wait for further events before sending a message.
    public var delaySeconds: Int
    /// Number of health events that have not been sent yet.
    public var waiting = 0
    /// When the server last accepted health events (RFC 3339, UTC). Absent if it never has.
    public var sent: String?
    /// Why the last delivery failed. Absent if delivery works.
    public var problem: String?

    private enum CodingKeys: String, CodingKey {
        case server, from, to, user, tls, waiting, sent, problem
        case delaySeconds = "delay-seconds"
    }

    public init(server: String, from: String, to: [String], tls: Bool, delaySeconds: Int) {
        self.server = server
        self.from = from
        self.to = to
        self.tls = tls
        self.delaySeconds = delaySeconds
    }
}

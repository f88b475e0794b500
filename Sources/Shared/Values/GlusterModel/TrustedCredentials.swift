/// Name and password of a volume's trusted clients.
public struct TrustedCredentials: Hashable, Sendable, Codable, CustomStringConvertible {
    public var username: String
    public var password: String

    public init(username: String, password: String) {
        self.username = username
        self.password = password
    }

    /// Omits the password.
    public var description: String { "trusted client \(username)" }
}

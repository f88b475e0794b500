/// A brick or daemon that is not known to run with the current options of its volume.
public struct VolfileProblem: Hashable, Sendable, Codable {
    public enum Kind: String, Sendable, Codable, CaseIterable {
        case rejected
        case needsRestart = "needs-restart"
        /// The process or its node did not respond in time.
        case unconfirmed
    }

    public var kind: Kind
    public var volume: String
    public var node: String
    /// Names the process and the cause.
    public var message: String

    public init(_ kind: Kind, volume: String, node: String, message: String) {
        self.kind = kind
        self.volume = volume
        self.node = node
        self.message = message
    }
}

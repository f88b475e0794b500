/// A brick or daemon that is not known to run with the current options of its volume.
public struct VolfileProblem: Hashable, Sendable, Codable {
    /// Why options are not in effect: the process `rejected` them, it `needs-restart`, or they are
    /// `unconfirmed` because the process or its node did not respond in time.
    public enum Kind: String, Sendable, Codable, CaseIterable {
        case rejected
        case needsRestart = "needs-restart"
        case unconfirmed
    }

    /// The kind of problem.
    public var kind: Kind
    /// Name of the volume.
    public var volume: String
    /// Name of the node that runs the process.
    public var node: String
    /// The affected process and the cause.
    public var message: String

    public init(_ kind: Kind, volume: String, node: String, message: String) {
        self.kind = kind
        self.volume = volume
        self.node = node
        self.message = message
    }
}

/// Calls that list and replace the credentials of bricks and their clients.
public enum DataPathCalls {
    /// A phase in the replacement of the volume secret.
    public struct Stage: Hashable, Sendable, Codable {
        public var step: Int
        /// True if the phase changes the clients, and false if it changes the servers.
        public var switchesClients: Bool

        public init(step: Int, switchesClients: Bool) {
            self.step = step
            self.switchesClients = switchesClients
        }
    }

    public struct CertificateSummary: Hashable, Sendable, Codable {
        /// Random, in hexadecimal.
        public var serial: String
        /// The expiry time, in seconds since 1970.
        public var endSeconds: Int64

        public init(serial: String, endSeconds: Int64) {
            self.serial = serial
            self.endSeconds = endSeconds
        }
    }

    public struct NodeTrust: Hashable, Sendable, Codable {
        /// The requested CAs that exist in the store.
        public var authorities: [CertificateSummary] = []
        /// The CAs that the node's bricks trust.
        public var installed: [CertificateSummary] = []
        /// The certificate of the node's bricks.
        public var own: CertificateSummary?

        public init() {}
    }

    /// Applies the phase to the node's processes. Returns what remains to be done, as clauses.
    public static let applySecret = NodeAction<Stage, [String]>(
        "volume-secret.apply", timeout: .seconds(20))
    /// Takes the generations of the network CA.
    public static let trust = NodeQuery<[Int], NodeTrust>("certificates.trust")
}

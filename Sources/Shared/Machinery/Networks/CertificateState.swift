/// A certificate that a client was given.
public struct IssuedCertificate: Hashable, Sendable, Codable {
    /// Hexadecimal, without leading zero bytes.
    public var serial: String
    /// Of its CA.
    public var generation: Int
    /// Seconds since 1970.
    public var endSeconds: Int64

    public init(serial: String, generation: Int, endSeconds: Int64) {
        self.serial = serial
        self.generation = generation
        self.endSeconds = endSeconds
    }
}

/// Which certificates bricks and gd2-pmap accept, of those that gd2 makes.
public struct CertificateState: Hashable, Sendable, Codable {
    public var schema = 1
    /// The CA that signs new certificates of clients. Each rotation adds one.
    public var generation = 0
    /// Whether the CA before it is still trusted.
    public var isRotating = false
    public var revoked: [IssuedCertificate] = []

    public init() {}

    /// The generations of the CAs. The first signs the servers' certificates, since all clients
    /// know it.
    public var trusted: [Int] { isRotating ? [generation - 1, generation] : [generation] }
}

/// A certificate that was issued to a client.
public struct IssuedCertificate: Hashable, Sendable, Codable {
    /// Hexadecimal, without leading zero bytes.
    public var serial: String
    /// The generation of the CA that signed it.
    public var generation: Int
    /// The expiry time, in seconds since 1970.
    public var endSeconds: Int64

    public init(serial: String, generation: Int, endSeconds: Int64) {
        self.serial = serial
        self.generation = generation
        self.endSeconds = endSeconds
    }
}

/// Determines which of the certificates issued by gd2 are accepted by bricks and gd2-pmap.
public struct CertificateState: Hashable, Sendable, Codable {
    public var schema = 1
    /// The generation of the CA that signs new client certificates. Each rotation increments it.
    public var generation = 0
    /// Whether the previous CA is still trusted.
    public var isRotating = false
    public var revoked: [IssuedCertificate] = []

    public init() {}

    /// The generations of the trusted CAs. The first one signs the node certificates, because all
    /// clients trust it.
    public var trusted: [Int] { isRotating ? [generation - 1, generation] : [generation] }
}

/// A request to issue or revoke the certificates of a GlusterFS client.
public struct CertificateReq: Hashable, Sendable, Codable {
    /// The client's name, as used in `auth.ssl-allow`: 1 to 64 letters, digits and `.-_@`.
    public var name: String

    public init(name: String) { self.name = name }
}

/// A new TLS certificate for a GlusterFS client.
public struct CertificateInfo: Hashable, Sendable, Codable {
    /// The client's name.
    public var name: String
    /// Serial number, in hexadecimal.
    public var serial: String
    /// The certificate, in PEM format.
    public var certificate: String
    /// The private key, in PEM format. The cluster keeps no copy.
    public var key: String
    /// The CA certificates that the client must trust, in PEM format.
    public var authority: String
    /// Expiry time (RFC 3339, UTC).
    public var expires: String

    public init(
        name: String, serial: String, certificate: String, key: String, authority: String,
        expires: String
    ) {
        self.name = name
        self.serial = serial
        self.certificate = certificate
        self.key = key
        self.authority = authority
        self.expires = expires
    }
}

/// A GlusterFS client that has a valid certificate.
public struct CertifiedClient: Hashable, Sendable, Codable {
    /// The client's name.
    public var name: String
    /// Expiry time of the client's newest certificate (RFC 3339, UTC).
    public var expires: String
    /// True if that certificate was signed by the CA that the current rotation will retire.
    public var outdated: Bool

    public init(name: String, expires: String, outdated: Bool) {
        self.name = name
        self.expires = expires
        self.outdated = outdated
    }
}

/// A request to rotate the CA of bricks and GlusterFS clients.
public struct CertificateRotationReq: Hashable, Sendable, Codable {
    /// If true, retire the old CA. Otherwise, start a rotation.
    public var finish: Bool?
    /// With `finish`, retire the old CA even if some clients have no new certificate.
    public var force: Bool?

    public init(finish: Bool? = nil, force: Bool? = nil) {
        self.finish = finish
        self.force = force
    }
}

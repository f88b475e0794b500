/// `POST /v1/certificates` and `…/revoke`. Not in GD2.
public struct CertificateReq: Hashable, Sendable, Codable {
    /// Who shows it, as the option `auth.ssl-allow` names clients.
    public var name: String

    public init(name: String) { self.name = name }
}

/// A certificate for a GlusterFS client. The key is kept nowhere else.
public struct CertificateInfo: Hashable, Sendable, Codable {
    public var name: String
    /// Hexadecimal.
    public var serial: String
    /// PEM, as are the others.
    public var certificate: String
    public var key: String
    /// Whom the client has to trust.
    public var authority: String
    /// ISO 8601.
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

/// A client with a certificate that is valid, as `GET /v1/certificates` lists it.
public struct CertifiedClient: Hashable, Sendable, Codable {
    public var name: String
    /// Of its newest certificate; ISO 8601.
    public var expires: String
    /// Whether that is of the CA that a rotation retires.
    public var outdated: Bool

    public init(name: String, expires: String, outdated: Bool) {
        self.name = name
        self.expires = expires
        self.outdated = outdated
    }
}

/// `POST /v1/certificates/rotate-ca`.
public struct CertificateRotationReq: Hashable, Sendable, Codable {
    /// Retires the old CA. Without it, a rotation begins.
    public var finish: Bool?
    /// Also while some clients have no new certificate.
    public var force: Bool?

    public init(finish: Bool? = nil, force: Bool? = nil) {
        self.finish = finish
        self.force = force
    }
}

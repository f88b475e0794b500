import Crypto
public import FoundationEssentials
import GlusterModel
import Networks
import SwiftASN1
public import X509

/// A certificate authority. Its key can impersonate any node, so only voters hold it.
public struct Authority: Sendable {
    public let certificate: Certificate
    private let key: Certificate.PrivateKey

    /// Certificates are backdated by a day, for nodes whose clocks are behind.
    static let backdated: TimeInterval = 86_400
    private static let leafLife: TimeInterval = 365 * 86_400
    private static let authorityLife: TimeInterval = 10 * 365 * 86_400

    /// The start of a certificate issued `now`. It is never after this release, so a certificate
    /// from a clock that is ahead stays valid once the clock is corrected.
    static func start(_ now: Date) -> Date {
        min(now, Date(timeIntervalSince1970: TimeInterval(earliestValidTime))) - backdated
    }

    /// The expiry of a leaf certificate issued `now`, unless its CA expires earlier.
    static func leafEnd(_ now: Date) -> Date { likely(now).addingTimeInterval(leafLife) }

    /// A machine without a clock battery may start in 1970. Its certificates must still be valid
    /// once the clock is corrected; a CA that expired in 1980 would be permanently unusable.
    private static func likely(_ now: Date) -> Date {
        max(now, Date(timeIntervalSince1970: TimeInterval(earliestValidTime)))
    }

    /// Creates a CA with a new key.
    public init(named name: String, now: Date) throws {
        let key = Certificate.PrivateKey(P256.Signing.PrivateKey())
        self.key = key
        let subject = try DistinguishedName { CommonName(name) }
        certificate = try Certificate(
            version: .v3, serialNumber: .init(), publicKey: key.publicKey,
            notValidBefore: Self.start(now),
            notValidAfter: Self.likely(now).addingTimeInterval(Self.authorityLife),
            issuer: subject,
            subject: subject, signatureAlgorithm: .ecdsaWithSHA256,
            extensions: try Certificate.Extensions {
                Critical(BasicConstraints.isCertificateAuthority(maxPathLength: 0))
                Critical(KeyUsage(keyCertSign: true, cRLSign: true))
                SubjectKeyIdentifier(hash: key.publicKey)
            },
            issuerPrivateKey: key)
    }

    /// Throws if the key does not match the certificate, as after a crash between the two writes.
    public init(certificatePEM: String, keyPEM: String) throws {
        certificate = try Certificate(pemEncoded: certificatePEM)
        key = try Certificate.PrivateKey(pemEncoded: keyPEM)
        guard key.publicKey == certificate.publicKey else { throw CertificateError.otherKey }
    }

    public var keyPEM: String { get throws { try key.serializeAsPEM().pemString } }

    /// Issues a client and server certificate for `commonName` and `hosts` (names and addresses).
    /// The hosts of `old` are kept, because an interface may have no address during a renewal.
    public func issue(
        to publicKey: Certificate.PublicKey, commonName: String, hosts: [String], now: Date,
        renewing old: Certificate? = nil
    ) throws -> Certificate {
        var names = hosts.map(Self.name)
        if let kept = try old?.extensions.subjectAlternativeNames {
            for name in kept where !names.contains(name) { names.append(name) }
        }
        let end = min(Self.leafEnd(now), certificate.notValidAfter)
        return try Certificate(
            version: .v3, serialNumber: .init(), publicKey: publicKey,
            notValidBefore: Self.start(now), notValidAfter: end,
            issuer: certificate.subject, subject: try DistinguishedName { CommonName(commonName) },
            signatureAlgorithm: .ecdsaWithSHA256,
            extensions: try Certificate.Extensions {
                Critical(BasicConstraints.notCertificateAuthority)
                Critical(KeyUsage(digitalSignature: true))
                try ExtendedKeyUsage([.serverAuth, .clientAuth])
                SubjectAlternativeNames(names)
                AuthorityKeyIdentifier(
                    keyIdentifier: SubjectKeyIdentifier(hash: certificate.publicKey).keyIdentifier)
            },
            issuerPrivateKey: key)
    }

    private static func name(_ host: String) -> GeneralName {
        guard let bytes = IPAddress(host)?.bytes else { return .dnsName(host) }
        return .ipAddress(ASN1OctetString(contentBytes: ArraySlice(bytes)))
    }
}

public enum CertificateError: Error, Equatable, CustomStringConvertible {
    case otherKey
    case noCommonName
    case refused(String)

    public var description: String {
        switch self {
        case .otherKey: "the private key does not match the certificate"
        case .noCommonName: "the certificate has no common name"
        case .refused(let why): "certificate verification failed: \(why)"
        }
    }
}

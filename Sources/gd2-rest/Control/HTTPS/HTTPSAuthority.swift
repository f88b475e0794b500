import Certificates
import FoundationEssentials
import GlusterModel
import SwiftASN1
import X509

/// The CA that signs the HTTPS certificates of all nodes (docs/operators/https.md).
struct HTTPSAuthority: Hashable, Sendable, Codable, CustomStringConvertible {
    /// Keeps the clients of a replaced CA working.
    struct Overlap: Hashable, Sendable, Codable {
        /// Identifies the replaced CA.
        var fingerprint: String
        /// The new CA's certificate, signed by the replaced CA.
        var certificate: String
        var expires: Int64
    }

    var schema = 1
    let cluster: ClusterID
    /// 0 for the first CA, then the time of the last change. Unlike a counter, the time also orders
    /// changes from before and after a store restore.
    private(set) var changedSeconds: Int64 = 0
    /// PEM, with a final newline.
    let certificate: String
    private let key: String
    let fingerprint: String
    let expires: Int64
    private(set) var overlap: Overlap?

    init(cluster: ClusterID, now: Date) throws {
        // Clients find an issuer by its name, so each CA has a different one.
        let suffix = String(UInt32.random(in: 0...UInt32.max), radix: 16)
        let template = try Authority(named: "gd2 HTTPS CA \(suffix)", now: now)
        let root = try Self.sign(template.certificate, by: template)
        self.cluster = cluster
        certificate = try CertificateBundle.text([root])
        key = try template.keyPEM
        fingerprint = try CertificateChain.fingerprint(of: root)
        expires = Int64(root.notValidAfter.timeIntervalSince1970)
    }

    var description: String { "HTTPS CA \(fingerprint)" }

    func signer() throws -> Authority { try Authority(certificatePEM: certificate, keyPEM: key) }

    /// Returns a new CA whose certificates the clients of this CA also accept.
    func successor(now: Date) throws -> HTTPSAuthority {
        var next = try HTTPSAuthority(cluster: cluster, now: now)
        let crossSigned = try Self.sign(next.signer().certificate, by: signer())
        next.overlap = Overlap(
            fingerprint: fingerprint, certificate: try CertificateBundle.text([crossSigned]),
            expires: expires)
        next.changedSeconds = changeTime(now)
        return next
    }

    func withoutOverlap(now: Date) -> HTTPSAuthority {
        var next = self
        next.overlap = nil
        next.changedSeconds = changeTime(now)
        return next
    }

    /// A reinstalled node creates another first CA if it restores a snapshot that has none. Clients
    /// trust the earlier one.
    func outranks(_ other: HTTPSAuthority) -> Bool {
        changedSeconds == other.changedSeconds
            ? expires < other.expires : changedSeconds > other.changedSeconds
    }

    private func changeTime(_ now: Date) -> Int64 {
        max(changedSeconds &+ 1, Int64(now.timeIntervalSince1970))
    }

    /// The path length of 1 lets a CA sign its successor (RFC 5280, section 4.2.1.9).
    private static func sign(_ subject: Certificate, by issuer: Authority) throws -> Certificate {
        let issuerID = SubjectKeyIdentifier(hash: issuer.certificate.publicKey).keyIdentifier
        let extensions = try Certificate.Extensions {
            Critical(BasicConstraints.isCertificateAuthority(maxPathLength: 1))
            Critical(KeyUsage(keyCertSign: true, cRLSign: true))
            SubjectKeyIdentifier(hash: subject.publicKey)
            AuthorityKeyIdentifier(keyIdentifier: issuerID)
        }
        return try Certificate(
            version: .v3, serialNumber: .init(), publicKey: subject.publicKey,
            notValidBefore: subject.notValidBefore, notValidAfter: subject.notValidAfter,
            issuer: issuer.certificate.subject, subject: subject.subject,
            signatureAlgorithm: .ecdsaWithSHA256, extensions: extensions,
            issuerPrivateKey: Certificate.PrivateKey(pemEncoded: issuer.keyPEM))
    }
}

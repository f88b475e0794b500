import Crypto
import FoundationEssentials
import GlusterModel
import HostSystem
import NIOSSL
import RESTControl
import SwiftASN1
import X509

/// The HTTPS server certificate, either configured or self-signed.
struct ServerCertificate {
    let configuration: RESTConfiguration
    private static let life: TimeInterval = 365 * 86_400
    private static let renewWithin: TimeInterval = 30 * 86_400
    private static let released = Date(timeIntervalSince1970: TimeInterval(earliestValidTime))

    func tls(now: Date, hostName: String) throws -> TLSConfiguration {
        var paths = (configuration.tlsCertificate, configuration.tlsKey)
        if paths.0.isEmpty {
            paths = (
                configuration.stateDirectory + "/https.pem",
                configuration.stateDirectory + "/https.key"
            )
            if !isValid(paths.0, now) { try make(paths.0, paths.1, now, hostName) }
        }
        let chain = try NIOSSLCertificate.fromPEMFile(paths.0)
        var tls = TLSConfiguration.makeServerConfiguration(
            certificateChain: chain.map { .certificate($0) },
            privateKey: .privateKey(try NIOSSLPrivateKey(file: paths.1, format: .pem)))
        if !configuration.tlsClientCa.isEmpty {
            tls.trustRoots = .certificates(
                try NIOSSLCertificate.fromPEMFile(configuration.tlsClientCa))
            // A client certificate is optional, but it must be valid if it is presented.
            tls.certificateVerification = .optionalVerification
        }
        return tls
    }

    private func isValid(_ path: String, _ now: Date) -> Bool {
        guard let data = FileManager.default.contents(atPath: path),
            let known = try? Certificate(pemEncoded: String(decoding: data, as: UTF8.self))
        else { return false }
        return known.notValidAfter > now.addingTimeInterval(Self.renewWithin)
            && (known.notValidBefore <= now || now < Self.released)
    }

    /// A certificate that is created while the clock shows 1970 stays valid once the clock is
    /// corrected.
    private static func end(_ now: Date) -> Date {
        max(now, released).addingTimeInterval(life)
    }

    /// Creates a self-signed certificate. HTTPS clients pin it, or the administrator configures one
    /// from a real CA.
    private func make(_ path: String, _ keyPath: String, _ now: Date, _ host: String) throws {
        let key = Certificate.PrivateKey(P256.Signing.PrivateKey())
        let subject = try DistinguishedName { CommonName(host) }
        let certificate = try Certificate(
            version: .v3, serialNumber: .init(), publicKey: key.publicKey,
            notValidBefore: min(now, Self.released).addingTimeInterval(-86_400),
            notValidAfter: Self.end(now), issuer: subject, subject: subject,
            signatureAlgorithm: .ecdsaWithSHA256,
            extensions: try Certificate.Extensions {
                Critical(BasicConstraints.notCertificateAuthority)
                SubjectAlternativeNames([
                    .dnsName(host), .dnsName("localhost"),
                    .ipAddress(ASN1OctetString(contentBytes: [127, 0, 0, 1])),
                ])
            }, issuerPrivateKey: key)
        try write(keyPath, try key.serializeAsPEM().pemString)
        // With the final newline, `cat` can join the certificates of several nodes.
        try write(path, try certificate.serializeAsPEM().pemString + "\n")
    }

    private func write(_ path: String, _ text: String) throws {
        try DurableFile.replace(path, with: Array(text.utf8))
    }
}

import Crypto
public import FoundationEssentials
import GlusterModel
import HostSystem
import SwiftASN1
public import X509

/// A certificate and its private key, as two files: `NAME.pem` and `NAME.key`.
public struct KeyPair: Sendable {
    public let certificate: Certificate
    private let key: Certificate.PrivateKey

    public init(certificate: Certificate, key: Certificate.PrivateKey) {
        self.certificate = certificate
        self.key = key
    }

    /// Fails if either file is missing or damaged, or if they do not match. Completes an
    /// interrupted ``save(_:_:)``.
    public init?(_ directory: String, _ name: String) {
        let path = "\(directory)/\(name)"
        guard let keyPEM = TextFile.read(path + ".key"),
            let key = try? Certificate.PrivateKey(pemEncoded: keyPEM)
        else { return nil }
        for file in [path + ".pem", path + Self.coming] {
            guard let pem = TextFile.read(file),
                let certificate = try? Certificate(pemEncoded: pem),
                key.publicKey == certificate.publicKey
            else { continue }
            if file != path + ".pem" {
                guard (try? TextFile.write(path + ".pem", pem)) != nil else { return nil }
            }
            self.init(certificate: certificate, key: key)
            return
        }
        return nil
    }

    private static let coming = ".pem.coming"

    public static func newKey() -> Certificate.PrivateKey {
        Certificate.PrivateKey(P256.Signing.PrivateKey())
    }

    /// Creates the self-signed certificate that a joining node presents until it is issued one.
    public static func selfSigned(
        _ key: Certificate.PrivateKey, named name: String, now: Date
    ) throws -> KeyPair {
        let subject = try DistinguishedName { CommonName(name) }
        let certificate = try Certificate(
            version: .v3, serialNumber: .init(), publicKey: key.publicKey,
            notValidBefore: now.addingTimeInterval(-Authority.backdated),
            notValidAfter: Authority.leafEnd(now), issuer: subject,
            subject: subject, signatureAlgorithm: .ecdsaWithSHA256,
            extensions: try Certificate.Extensions {
                Critical(BasicConstraints.notCertificateAuthority)
                Critical(KeyUsage(digitalSignature: true))
                try ExtendedKeyUsage([.serverAuth, .clientAuth])
            },
            issuerPrivateKey: key)
        return KeyPair(certificate: certificate, key: key)
    }

    public func lasts(until limit: Date) -> Bool { certificate.notValidAfter > limit }

    /// Whether an earlier version issued the certificate while its clock was ahead of `now`.
    public func isPostdated(_ now: Date) -> Bool {
        certificate.notValidBefore > now && now.timeIntervalSince1970 >= Double(earliestValidTime)
    }

    /// Whether renewing the certificate with this CA could not extend its validity.
    public func lastsAsLong(as authority: Authority) -> Bool {
        certificate.notValidAfter >= authority.certificate.notValidAfter
    }

    public var certificatePEM: String { get throws { try certificate.serializeAsPEM().pemString } }
    public var keyPEM: String { get throws { try key.serializeAsPEM().pemString } }

    /// Writes the certificate to a temporary file first, so that a crash between the two writes
    /// leaves either the old pair or the new one.
    public func save(_ directory: String, _ name: String) throws {
        let path = "\(directory)/\(name)"
        try TextFile.write(path + Self.coming, certificatePEM)
        try TextFile.write(path + ".key", keyPEM)
        try TextFile.write(path + ".pem", certificatePEM)
        try TextFile.remove(path + Self.coming)
    }
}

/// Reads and atomically replaces PEM files.
public enum TextFile {
    public static func read(_ path: String) -> String? {
        FileManager.default.contents(atPath: path).map { String(decoding: $0, as: UTF8.self) }
    }

    /// Does nothing if the file already has this content.
    public static func write(_ path: String, _ text: String) throws {
        let bytes = Array(text.utf8)
        if read(path) == text { return }
        try DurableFile.replace(path, with: bytes)
    }

    /// Does nothing if the file does not exist.
    public static func remove(_ path: String) throws {
        guard FileManager.default.fileExists(atPath: path) else { return }
        try FileManager.default.removeItem(atPath: path)
    }
}

/// Several certificates in one file.
public enum CertificateBundle {
    /// Empty when there is no such file, or when it is damaged.
    public static func read(_ path: String) -> [Certificate] {
        TextFile.read(path).flatMap { try? parse($0) } ?? []
    }

    public static func parse(_ text: String) throws -> [Certificate] {
        try PEMDocument.parseMultiple(pemString: text).map(Certificate.init(pemDocument:))
    }

    public static func text(_ certificates: [Certificate]) throws -> String {
        try certificates.map { try $0.serializeAsPEM().pemString }.joined(separator: "\n") + "\n"
    }
}

extension Authority {
    /// Saves the CA as `NAME.pem` and `NAME.key`.
    public func save(_ directory: String, _ name: String) throws {
        try TextFile.write("\(directory)/\(name).key", keyPEM)
        try TextFile.write("\(directory)/\(name).pem", certificate.serializeAsPEM().pemString)
    }

    /// Loads the certificate that matches the key, if the file has several. Fails if either file is
    /// missing or damaged.
    public init?(_ directory: String, _ name: String) {
        guard let keyPEM = TextFile.read("\(directory)/\(name).key"),
            let key = try? Certificate.PrivateKey(pemEncoded: keyPEM)
        else { return nil }
        let found = CertificateBundle.read("\(directory)/\(name).pem").first {
            $0.publicKey == key.publicKey
        }
        guard let found,
            let made = try? Authority(
                certificatePEM: found.serializeAsPEM().pemString, keyPEM: keyPEM)
        else { return nil }
        self = made
    }
}

internal import Certificates
import Feature
import Formats
import FoundationEssentials
internal import SwiftASN1
internal import X509

/// A certificate and its key, in PEM.
struct PEMPair: Hashable, Sendable {
    var certificate: String
    var key: String
}

/// A CA and the serial numbers of its revoked certificates.
struct TrustedCA: Hashable, Sendable {
    var authority: PEMPair
    var revoked: [[UInt8]]

    init(_ authority: PEMPair, revoked: [[UInt8]] = []) {
        self.authority = authority
        self.revoked = revoked
    }
}

/// The certificates that bricks, gd2-pmap and clients present to each other. The interface uses PEM
/// text, so that callers do not need the X.509 types.
enum GlusterPKI {
    private static let name = "glusterfs"

    static func authority(named name: String, now: Date) throws -> PEMPair {
        let made = try Authority(named: name, now: now)
        return PEMPair(
            certificate: try made.certificate.serializeAsPEM().pemString, key: try made.keyPEM)
    }

    /// Issues a client certificate. Also returns its expiry date, and its serial number without
    /// leading zeros.
    static func client(
        named name: String, by authority: PEMPair, now: Date
    ) throws -> (pair: PEMPair, end: Date, serial: [UInt8]) {
        let key = KeyPair.newKey()
        let certificate = try signer(authority).issue(
            to: key.publicKey, commonName: name, hosts: [], now: now)
        let made = KeyPair(certificate: certificate, key: key)
        let pair = PEMPair(certificate: try made.certificatePEM, key: try made.keyPEM)
        let serial = Array(certificate.serialNumber.bytes.drop { $0 == 0 })
        return (pair, certificate.notValidAfter, serial)
    }

    /// The text of `glusterfs.ca`.
    static func bundle(_ authorities: [PEMPair]) -> String {
        authorities.map { $0.certificate + "\n" }.joined()
    }

    /// Ensures that `directory` trusts the CAs in `trust`, and has a certificate from the first CA
    /// that is valid for at least `seconds`. The files are `glusterfs.pem`, `.key`, `.ca` and
    /// `crl`. A renewal keeps the key, because a process may read the certificate and the key at
    /// different times. A new CA means a new key, because the old one may have been stolen.
    static func keep(
        in directory: String, named name: String, hosts: [String], trust: [TrustedCA],
        for seconds: Double, now: Date
    ) throws -> (end: Date, isNew: Bool) {
        precondition(!trust.isEmpty)
        try writeLists(trust, to: directory + "/crl", now: now)
        let signer = try signer(trust[0].authority)
        let known = KeyPair(directory, Self.name).flatMap { pair -> KeyPair? in
            let isSigned = signer.certificate.publicKey.isValidSignature(
                pair.certificate.signature, for: pair.certificate)
            return isSigned ? pair : nil
        }
        let file = "\(directory)/\(Self.name)"
        try TextFile.write(file + ".ca", bundle(trust.map(\.authority)))
        if let known, known.lasts(until: now + seconds), !known.isPostdated(now),
            known.certificate.subject == (try DistinguishedName { CommonName(name) })
        {
            return (known.certificate.notValidAfter, false)
        }
        let key = KeyPair.newKey()
        let certificate = try signer.issue(
            to: known?.certificate.publicKey ?? key.publicKey, commonName: name, hosts: hosts,
            now: now)
        if known == nil {
            try KeyPair(certificate: certificate, key: key).save(directory, Self.name)
        } else {
            try TextFile.write(file + ".pem", certificate.serializeAsPEM().pemString)
        }
        return (certificate.notValidAfter, true)
    }

    static func summary(of authorities: [PEMPair], in directory: String) throws
        -> DataPathCalls.NodeTrust
    {
        let describe = { (certificate: Certificate) in
            DataPathCalls.CertificateSummary(
                serial: Array(certificate.serialNumber.bytes).hexadecimal,
                endSeconds: Int64(certificate.notValidAfter.timeIntervalSince1970))
        }
        var trust = DataPathCalls.NodeTrust()
        trust.authorities = try authorities.map { describe(try signer($0).certificate) }
        trust.installed = CertificateBundle.read("\(directory)/\(name).ca").map(describe)
        trust.own = CertificateBundle.read("\(directory)/\(name).pem").first.map(describe)
        return trust
    }

    /// A brick refuses all clients of a CA that has no revocation list (GlusterFS socket.c,
    /// `ssl_set_crl_verify_flags`).
    private static func writeLists(_ trust: [TrustedCA], to directory: String, now: Date) throws {
        let files = FileManager.default
        try files.createDirectory(
            atPath: directory, withIntermediateDirectories: true,
            attributes: [.posixPermissions: 0o700])
        var unused = Set(try files.contentsOfDirectory(atPath: directory))
        for one in trust {
            let signer = try signer(one.authority)
            let name = try signer.revocationListName
            try TextFile.write(
                "\(directory)/\(name)", signer.revocationList(of: one.revoked, now: now))
            unused.remove(name)
        }
        for name in unused { try TextFile.remove("\(directory)/\(name)") }
    }

    private static func signer(_ authority: PEMPair) throws -> Authority {
        try Authority(certificatePEM: authority.certificate, keyPEM: authority.key)
    }
}

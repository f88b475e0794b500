import Certificates
import FoundationEssentials
import GlusterModel
import Networks
import StoreAPI
import SwiftASN1
import X509

/// This node's HTTPS certificate and its copy of the CA, in gd2-rest's state directory.
struct HTTPSFiles: Sendable {
    /// What the certificate must match.
    struct Spec {
        /// Nil until the cluster has a CA.
        var authority: HTTPSAuthority?
        /// Host names and addresses. The first is also the common name.
        var hosts: [String]
        /// The fingerprint of a certificate that a user has replaced.
        var retired: String?
    }

    static let renewalSeconds: Int64 = 30 * 86_400

    let directory: String

    /// Nil if the files are missing or damaged, or do not match after a crash.
    var pair: KeyPair? {
        guard let certificate = CertificateBundle.read(directory + "/https.pem").first,
            let text = TextFile.read(directory + "/https.key"),
            let key = try? Certificate.PrivateKey(pemEncoded: text),
            key.publicKey == certificate.publicKey
        else { return nil }
        return KeyPair(certificate: certificate, key: key)
    }

    /// Nil if the copy is missing or damaged. The store's record then replaces it.
    var authority: HTTPSAuthority? {
        guard let text = TextFile.read(directory + "/https-ca") else { return nil }
        return try? RecordCoding.decode(HTTPSAuthority.self, from: Array(text.utf8))
    }

    func save(_ authority: HTTPSAuthority) throws {
        let bytes = try RecordCoding.encode(authority)
        try TextFile.write(directory + "/https-ca", String(decoding: bytes, as: UTF8.self))
    }

    /// Returns the current certificate, or a new one if the current one no longer matches `spec`.
    func prepare(_ spec: Spec, now: Date) throws -> KeyPair {
        if let pair, try Self.keeps(pair, spec, now: now) { return pair }
        let signer = try spec.authority?.signer() ?? Authority(named: "gd2 temporary CA", now: now)
        let key = KeyPair.newKey()
        let issued = try signer.issue(
            to: key.publicKey, commonName: spec.hosts.first ?? "localhost", hosts: spec.hosts,
            now: now)
        let certificate = try Self.limited(issued, by: signer)
        let new = KeyPair(certificate: certificate, key: key)
        try TextFile.write(directory + "/https.key", new.keyPEM)
        // Scripts pass this file to --cacert, so it includes the CA.
        try TextFile.write(
            directory + "/https.pem", CertificateBundle.text([certificate, signer.certificate]))
        return new
    }

    /// Only earlier versions create self-signed certificates, which clients must pin.
    static func isPinned(_ pair: KeyPair) -> Bool {
        pair.certificate.issuer == pair.certificate.subject
    }

    private static func keeps(_ pair: KeyPair, _ spec: Spec, now: Date) throws -> Bool {
        let fingerprint = try CertificateChain.fingerprint(of: pair.certificate)
        guard fingerprint != spec.retired, !pair.isPostdated(now) else { return false }
        let lasts = pair.lasts(until: now.addingTimeInterval(Double(renewalSeconds)))
        guard !isPinned(pair), let signer = try spec.authority?.signer() else { return lasts }
        guard lasts || pair.lastsAsLong(as: signer),
            pair.certificate.issuer == signer.certificate.subject,
            let names = try pair.certificate.extensions.subjectAlternativeNames
        else { return false }
        let wanted: [GeneralName] = spec.hosts.map { host in
            guard let bytes = IPAddress(host)?.bytes else { return .dnsName(host) }
            return .ipAddress(ASN1OctetString(contentBytes: ArraySlice(bytes)))
        }
        return Set(names) == Set(wanted)
    }

    /// Returns every name and address under which clients may reach the node.
    static func hosts(of peer: Peer?, hostName: String, extra: [String]) -> [String] {
        var all: [String] = [hostName, "localhost", "127.0.0.1", "::1"] + extra
        if let peer {
            all += [peer.name] + peer.addresses + peer.interfaces
            all += peer.clientAddresses.compactMap { PeerPort($0)?.host }
            all += Peer.probedHosts(in: peer.metadata)
        }
        var seen: Set<String> = []
        return all.compactMap { HostAddress(typed: $0)?.description.lowercased() }
            .filter { seen.insert($0).inserted }
    }

    /// ``Authority`` backdates to a fixed day, but Apple's systems reject a server certificate that
    /// is valid for more than 825 days (https://support.apple.com/en-us/HT210176).
    private static func limited(_ leaf: Certificate, by signer: Authority) throws -> Certificate {
        let earliest = leaf.notValidAfter.addingTimeInterval(-800 * 86_400)
        return try Certificate(
            version: .v3, serialNumber: leaf.serialNumber, publicKey: leaf.publicKey,
            notValidBefore: max(leaf.notValidBefore, earliest), notValidAfter: leaf.notValidAfter,
            issuer: leaf.issuer, subject: leaf.subject, signatureAlgorithm: .ecdsaWithSHA256,
            extensions: leaf.extensions,
            issuerPrivateKey: Certificate.PrivateKey(pemEncoded: signer.keyPEM))
    }
}

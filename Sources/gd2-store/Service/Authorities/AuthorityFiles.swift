import Certificates
import Crypto
import FoundationEssentials
import HostSystem
import Membership
import StoreAPI
import SwiftASN1
import X509

/// The CA files. `node-ca.pem` and `peer-ca.pem` hold the trusted CAs, the matching `.key` file
/// holds the key of the signing CA, and `next-…` holds the CA that will sign next. etcd gets a copy
/// of `peer-ca.pem` whose name is derived from its content.
extension ClusterCertificates {
    static let authorityNames = ["node-ca", "peer-ca"]

    private static func next(_ name: String) -> String { "next-" + name }

    func fingerprints(_ roots: [Certificate]) -> Set<String> {
        Set(roots.compactMap { try? CertificateChain.fingerprint(of: $0) })
    }

    func roots(_ name: String) -> [Certificate] { CertificateBundle.read(path(name + ".pem")) }

    func nextAuthority(_ name: String) -> Authority? { Authority(directory, Self.next(name)) }

    /// The fingerprint of the root in `name` that signed `leaf`, or "" if none did.
    func issuer(of leaf: String, _ name: String) -> String {
        guard let certificate = CertificateBundle.read(path(leaf + ".pem")).first,
            let root = CertificateChain.issuer(of: certificate, among: roots(name))
        else { return "" }
        return (try? CertificateChain.fingerprint(of: root)) ?? ""
    }

    // MARK: Trust

    /// Replaces the trusted roots. Returns true if a previously trusted root was removed.
    func trust(_ name: String, _ roots: [Certificate]) throws -> Bool {
        let gone = fingerprints(self.roots(name)).subtracting(fingerprints(roots))
        try TextFile.write(path(name + ".pem"), CertificateBundle.text(roots))
        return !gone.isEmpty
    }

    /// Copies the trusted member CAs for an etcd that is about to start, and returns the file name.
    func freezeMemberTrust() throws -> String {
        let roots = roots("peer-ca")
        guard !roots.isEmpty else { return "peer-ca.pem" }
        let all = fingerprints(roots).sorted().joined()
        let digest = SHA256.hash(data: Data(all.utf8)).prefix(4).map { byte in
            String(byte >> 4, radix: 16) + String(byte & 15, radix: 16)
        }.joined()
        let file = "peer-trust-\(digest).pem"
        try TextFile.write(path(file), CertificateBundle.text(roots))
        return file
    }

    /// Removes the copies that etcd no longer uses.
    func dropMemberTrust(except file: String) throws {
        let names = try DurableFile.names(in: directory)
        for name in names where name.hasPrefix("peer-trust-") && name != file {
            try TextFile.remove(path(name))
        }
    }

    // MARK: Keys

    /// The CAs whose keys this node holds: the current ones and the next ones.
    var heldKeys: (now: Set<String>, next: Set<String>) {
        let now = Self.authorityNames.compactMap { Authority(directory, $0)?.certificate }
        let next = Self.authorityNames.compactMap { nextAuthority($0)?.certificate }
        return (fingerprints(now), fingerprints(next))
    }

    typealias PEM = (certificate: String, key: String)

    /// The next CAs as PEM, to send to another member. The strings are empty if there are none.
    var nextTexts: (node: PEM, member: PEM) {
        get throws {
            func text(_ name: String) throws -> PEM {
                guard let next = nextAuthority(name) else { return ("", "") }
                return (try next.certificate.serializeAsPEM().pemString, try next.keyPEM)
            }
            return (try text("node-ca"), try text("peer-ca"))
        }
    }

    /// Creates the next CAs.
    func makeNext(now: Date) throws -> StoredCARotation.Authorities {
        var made: [String] = []
        for name in Self.authorityNames {
            let authority = try Authority(named: "gd2 \(name)", now: now)
            try authority.save(directory, Self.next(name))
            made.append(try authority.certificate.serializeAsPEM().pemString)
        }
        return .init(node: [made[0]], member: [made[1]])
    }

    /// Saves a next CA that was received from another member.
    func keepNext(_ name: String, certificate: String, key: String) throws {
        guard !certificate.isEmpty, !key.isEmpty else { return }
        let authority = try Authority(certificatePEM: certificate, keyPEM: key)
        let has = Authority(directory, name)?.certificate.publicKey
        if has == authority.certificate.publicKey { return }
        try authority.save(directory, Self.next(name))
    }

    /// Switches to signing with the next CAs if they match `new`. This overwrites the old keys.
    func takeNext(_ new: AuthorityNames) throws {
        for (name, wanted) in zip(Self.authorityNames, [new.node, new.member]) {
            guard let next = nextAuthority(name),
                try CertificateChain.fingerprint(of: next.certificate) == wanted
            else { continue }
            try TextFile.write(path(name + ".key"), next.keyPEM)
            try dropNext(name)
        }
    }

    func dropNext() throws { for name in Self.authorityNames { try dropNext(name) } }

    private func dropNext(_ name: String) throws {
        try TextFile.remove(path(Self.next(name) + ".key"))
        try TextFile.remove(path(Self.next(name) + ".pem"))
    }

    /// Removes the keys of all CAs other than `new`, which a former member may still have. That
    /// includes the key of a CA that is no longer trusted, which matches no root in the `.pem`
    /// file.
    func dropKeys(except new: AuthorityNames) throws {
        for name in Self.authorityNames {
            // Leave files that are currently unreadable.
            let roots = roots(name)
            guard let key = TextFile.read(path(name + ".key")), !roots.isEmpty else { continue }
            let isNew = try roots.contains { root in
                let fingerprint = try CertificateChain.fingerprint(of: root)
                guard [new.node, new.member].contains(fingerprint) else { return false }
                let pem = try root.serializeAsPEM().pemString
                return (try? Authority(certificatePEM: pem, keyPEM: key)) != nil
            }
            if !isNew { try TextFile.remove(path(name + ".key")) }
        }
    }
}

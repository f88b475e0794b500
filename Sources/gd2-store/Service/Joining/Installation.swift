import Certificates
import FoundationEssentials
import GlusterModel
import X509

/// Distinguishes the machines that have held one peer ID. A node certificate carries its machine's
/// number as an alternative name, and is revoked once ``Peer/installation`` is higher. A higher
/// number in the certificate is valid, because the record may come from a stale or restored store.
///
/// Only certificates from the CAs of that time are revoked. The old machine can get no others, and
/// a node that restores a cluster from a snapshot has a new CA and no number.
enum Installation {
    private static let suffix = ".installation.invalid"
    private static let issuersKey = "_installation-issuers"

    /// The names to add to a certificate.
    static func hosts(_ number: Int64) -> [String] { number > 0 ? ["\(number)\(suffix)"] : [] }

    static func number(of certificate: Certificate) -> Int64 {
        guard let names = try? certificate.extensions.subjectAlternativeNames else { return 0 }
        for case .dnsName(let name) in names where name.hasSuffix(suffix) {
            if let number = Int64(name.dropLast(suffix.count)) { return number }
        }
        return 0
    }

    /// Whether `certificate` belongs to an earlier machine of `peer`.
    static func isRevoked(_ certificate: Certificate, of peer: Peer?) -> Bool {
        guard let peer, let issuers = peer.metadata[issuersKey],
            number(of: certificate) < peer.installation
        else { return false }
        guard let issuer = try? certificate.extensions.authorityKeyIdentifier?.keyIdentifier else {
            return true
        }
        return issuers.split(separator: " ").contains { $0 == text(issuer) }
    }

    private static func text(_ keyIdentifier: ArraySlice<UInt8>) -> String {
        Data(keyIdentifier).base64EncodedString()
    }

    /// Returns the record of a node after the machine `joining` has taken its place. The node is in
    /// maintenance, so that no brick starts before its disks have been checked.
    static func record(of old: Peer, on joining: Peer, roots: [Certificate], unixSeconds: Int64)
        -> Peer
    {
        var peer = joining
        (peer.id, peer.metadata) = (old.id, old.metadata)
        if old.metadata["_name"] == "set" { peer.name = old.name }
        peer.interfaces = []
        // Clients may know the node only by the addresses that an operator has set.
        let host = joining.metadata[Peer.shownHostKey]
        if old.hasSetAddresses, let first = old.addresses.first,
            first == host || joining.addresses.contains(first)
        {
            (peer.addresses, peer.clientAddresses) = (old.addresses, old.clientAddresses)
        } else {
            peer.hasSetAddresses = false
        }
        if peer.name != old.name, peer.addresses.first != old.addresses.first {
            peer.metadata = peer.metadata.filter { !$0.key.hasPrefix(Peer.shownHostKey) }
        }
        // The time keeps a restored store from issuing a number twice.
        peer.installation = max(old.installation &+ 1, unixSeconds)
        peer.metadata[issuersKey] = roots.map {
            text(SubjectKeyIdentifier(hash: $0.publicKey).keyIdentifier)
        }.joined(separator: " ")
        peer.replacedName = old.name
        peer.isInMaintenance = true
        return peer
    }
}

extension ClusterCertificates {
    /// This machine's number (``Installation``).
    var installation: Int64 { own.map { Installation.number(of: $0.certificate) } ?? 0 }

    func isRevoked(by peer: Peer?) -> Bool {
        own.map { Installation.isRevoked($0.certificate, of: peer) } ?? false
    }
}

import Certificates
import FoundationEssentials
import GlusterModel
import Logging
import Membership
import SwiftASN1
import X509

/// Updates this node's files to match the CA rotation in the store. It is idempotent, so the next
/// run completes an interrupted one.
struct AuthorityFollower: Sendable {
    let node: NodeParts
    /// Notified when a CA is no longer trusted.
    let callers: NodeCallers

    private var certificates: ClusterCertificates { node.certificates }

    /// Returns true if gd2-store must restart to present its new certificate.
    func follow(_ known: KnownRotation) async throws -> Bool {
        let new = known.rotation.new
        let isMember = await node.role.record?.member != nil
        switch known.phase {
        case .trusting:
            try trustBoth(known, isMember)
            return false
        case .issuing:
            try trustBoth(known, isMember)
            try certificates.takeNext(new)
            return try await hasToShowNew(known)
        case .retiring, .done:
            guard node.authorities.shown == new.node else {
                // This node was offline, and its certificate is still from the old CA.
                try trustBoth(known, isMember)
                try certificates.takeNext(new)
                return try await hasToShowNew(known)
            }
            try retire(known, isMember)
            return false
        }
    }

    private func trustBoth(_ known: KnownRotation, _ isMember: Bool) throws {
        _ = try certificates.trust("node-ca", known.bothNode)
        if isMember { _ = try certificates.trust("peer-ca", known.bothMember) }
    }

    private func retire(_ known: KnownRotation, _ isMember: Bool) throws {
        try certificates.takeNext(known.rotation.new)
        let isLess = try certificates.trust("node-ca", [known.new.node])
        if isMember { _ = try certificates.trust("peer-ca", [known.new.member]) }
        try certificates.dropKeys(except: known.rotation.new)
        // After this phase, any next CAs belong to a newer rotation that this node has not seen
        // yet.
        if known.phase == .retiring { try certificates.dropNext() }
        guard isLess else { return }
        callers.forget()
        node.log.notice("old CA is no longer trusted")
    }

    /// Obtains a certificate from the new CA if this node has none yet.
    private func hasToShowNew(_ known: KnownRotation) async throws -> Bool {
        let wanted = known.rotation.new.node
        guard node.authorities.shown != wanted else { return false }
        if certificates.issuer(of: "node", "node-ca") != wanted {
            try await makeCertificate(known)
            node.log.notice("certificate issued by the new CA")
        }
        return true
    }

    private func makeCertificate(_ known: KnownRotation) async throws {
        let hosts = node.peers.peer(node.own)?.addresses ?? []
        if let authority = certificates.nodeAuthority, authority.certificate == known.new.node {
            let key = KeyPair.newKey()
            let hosts = hosts + Installation.hosts(certificates.installation)
            let certificate = try authority.issue(
                to: key.publicKey, commonName: node.own.description,
                hosts: hosts + ["localhost", "127.0.0.1"], now: Date())
            return try KeyPair(certificate: certificate, key: key)
                .save(certificates.directory, "node")
        }
        guard let voter = node.peers.otherVoters.shuffled().lazy.compactMap(node.peers.peer).first
        else { throw StoreServiceError.noAuthority }
        let pair = try await node.nodes.newCertificate(by: voter)
        guard
            known.new.node.publicKey.isValidSignature(
                pair.certificate.signature, for: pair.certificate)
        else { throw StoreServiceError.oldAuthority(voter.id) }
        try pair.save(certificates.directory, "node")
    }
}

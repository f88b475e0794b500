import Certificates
import FoundationEssentials
import GlusterModel
import Logging
import Membership
import SwiftASN1
import X509

/// Makes this node's files follow the CA rotation in the store. Idempotent: what was cut short is
/// finished the next time.
struct AuthorityFollower: Sendable {
    let node: NodeParts
    /// Told when an authority is trusted no more.
    let callers: NodeCallers

    private var certificates: ClusterCertificates { node.certificates }

    /// True: this program has to restart to show its new certificate.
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
                // This node was away, and is still known by the old authority.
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
        // Later the next authorities belong to another CA rotation that is not known here yet.
        if known.phase == .retiring { try certificates.dropNext() }
        guard isLess else { return }
        callers.forget()
        node.log.notice("old authority is trusted no more")
    }

    /// Gets a certificate of the new authority where there is none yet.
    private func hasToShowNew(_ known: KnownRotation) async throws -> Bool {
        let wanted = known.rotation.new.node
        guard node.authorities.shown != wanted else { return false }
        if certificates.issuer(of: "node", "node-ca") != wanted {
            try await makeCertificate(known)
            node.log.notice("certificate made by the new authority")
        }
        return true
    }

    private func makeCertificate(_ known: KnownRotation) async throws {
        let hosts = node.peers.peer(node.own)?.addresses ?? []
        if let authority = certificates.nodeAuthority, authority.certificate == known.new.node {
            let key = KeyPair.newKey()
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

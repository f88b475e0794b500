import Certificates
import Membership
import StoreAPI
import SwiftASN1
import X509

/// A record of a CA rotation, with its certificates parsed.
struct KnownRotation: Sendable {
    var record: StoredCARotation
    var rotation: CARotation
    var old: (node: [Certificate], member: [Certificate])
    var new: (node: Certificate, member: Certificate)

    init(_ record: StoredCARotation) throws {
        self.record = record
        old = try (
            node: record.old.node.map(Certificate.init(pemEncoded:)),
            member: record.old.member.map(Certificate.init(pemEncoded:))
        )
        guard let node = record.new.node.first, let member = record.new.member.first else {
            throw StoreServiceError.noAuthority
        }
        new = try (Certificate(pemEncoded: node), Certificate(pemEncoded: member))
        rotation = try CARotation(
            phase: record.phase,
            oldNode: Set(old.node.map(CertificateChain.fingerprint(of:))),
            oldMember: Set(old.member.map(CertificateChain.fingerprint(of:))),
            new: AuthorityNames(
                node: CertificateChain.fingerprint(of: new.node),
                member: CertificateChain.fingerprint(of: new.member)))
    }

    var phase: RotationPhase { record.phase }
    var bothNode: [Certificate] { old.node + [new.node] }
    var bothMember: [Certificate] { old.member + [new.member] }
}

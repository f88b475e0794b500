import Certificates
import Membership
import StoreAPI
import SwiftASN1
import X509

/// The CAs that a new rotation replaces: the ones that this node trusts, and the ones from
/// `running`, a rotation whose keys are lost.
struct RetiringAuthorities {
    private let running: KnownRotation?
    private let certificates: ClusterCertificates

    init(after running: KnownRotation?, _ certificates: ClusterCertificates) {
        self.running = running
        self.certificates = certificates
    }

    /// Whether any node may present a certificate from the lost CAs. If not, they are ignored.
    private var isShown: Bool { running.map { $0.phase != .trusting } ?? false }

    var stored: StoredCARotation.Authorities {
        get throws {
            guard let running else {
                return .init(node: try texts("node-ca", []), member: try texts("peer-ca", []))
            }
            let (old, new) = (running.old, running.new)
            return .init(
                node: try texts("node-ca", old.node + (isShown ? [new.node] : [])),
                member: try texts("peer-ca", old.member + (isShown ? [new.member] : [])))
        }
    }

    private func texts(_ name: String, _ more: [Certificate]) throws -> [String] {
        let lost = running.map { isShown ? [] : [$0.new.node, $0.new.member] } ?? []
        var all: [Certificate] = []
        for root in certificates.roots(name) + more where !(all + lost).contains(root) {
            all.append(root)
        }
        return try all.map { try $0.serializeAsPEM().pemString }
    }
}

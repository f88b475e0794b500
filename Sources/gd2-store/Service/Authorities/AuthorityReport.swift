import FoundationEssentials
import Membership
import Synchronization

/// This node's CA state, as reported to other nodes.
final class AuthorityReport: Sendable {
    private let certificates: ClusterCertificates
    /// The issuer of the certificate that this process presents, which was loaded at startup.
    let shown: String
    private let state: Mutex<KeyInventory>

    init(_ certificates: ClusterCertificates) {
        self.certificates = certificates
        shown = certificates.issuer(of: "node", "node-ca")
        let trusted = certificates.fingerprints(certificates.roots("node-ca"))
        state = Mutex(KeyInventory(node: Holding(trusted: trusted, shown: shown)))
    }

    var inventory: KeyInventory { state.withLock { $0 } }

    /// Rereads the files.
    func refresh(_ role: MemberRole) async {
        let trusted = certificates.fingerprints(certificates.roots("node-ca"))
        let keys = certificates.heldKeys
        var next = KeyInventory(
            node: Holding(trusted: trusted, shown: shown), keys: keys.now, nextKeys: keys.next)
        if await role.record?.member != nil {
            next.member = await Holding(
                trusted: role.runningTrust, shown: certificates.issuer(of: "peer", "peer-ca"))
        }
        let final = next
        state.withLock { $0 = final }
    }
}

extension KeyInventory {
    init(_ wire: Gd2_Node_V1_KeyInventory) {
        self.init(
            node: Holding(trusted: Set(wire.nodeTrusted), shown: wire.nodeShown),
            member: wire.runsMember
                ? Holding(trusted: Set(wire.memberTrusted), shown: wire.memberShown) : nil,
            keys: Set(wire.keys), nextKeys: Set(wire.nextKeys))
    }
}

extension Gd2_Node_V1_KeyInventory {
    init(_ has: KeyInventory) {
        self.init()
        nodeTrusted = has.node.trusted.sorted()
        nodeShown = has.node.shown
        runsMember = has.member != nil
        memberTrusted = has.member?.trusted.sorted() ?? []
        memberShown = has.member?.shown ?? ""
        keys = has.keys.sorted()
        nextKeys = has.nextKeys.sorted()
    }
}

import Certificates
import FoundationEssentials
import GlusterModel
import HostSystem
import SwiftASN1
import X509

/// This node's certificates for one cluster, in `pki/<cluster-id>`.
///
/// There are two CAs, so that a key for one service gives no access to the other: `node-ca` for TCP
/// 24008, and `peer-ca` for etcd members. Only members sign, so only they hold the CA keys.
struct ClusterCertificates: Sendable {
    let directory: String

    init(stateDirectory: String, cluster: ClusterID) {
        directory = "\(stateDirectory)/pki/\(cluster)"
    }

    /// Removes the keys of a cluster that this node has left, so that neither a removed node nor
    /// its disk can sign for the cluster.
    static func forget(_ cluster: ClusterID, stateDirectory: String) throws {
        let directory = Self(stateDirectory: stateDirectory, cluster: cluster).directory
        guard FileManager.default.fileExists(atPath: directory) else { return }
        try FileManager.default.removeItem(atPath: directory)
    }

    func path(_ name: String) -> String { directory + "/" + name }

    /// Issues this node's certificates if they are missing or expire within `renewWithin`, provided
    /// that it has the CA key. If `isFounding`, also creates the CAs. Returns true if anything was
    /// created.
    func prepare(
        peer: PeerID, hosts: [String], isFounding: Bool, now: Date,
        renewWithin: TimeInterval = 30 * 86_400
    ) throws -> Bool {
        try makeDirectory()
        let limit = now.addingTimeInterval(renewWithin)
        var made = false
        for (authorityName, leaf) in [("node-ca", "node"), ("peer-ca", "peer")] {
            var authority = Authority(directory, authorityName)
            if isFounding, authority == nil,
                try DurableFile.read(path(authorityName + ".pem"), atMost: 1 << 20) == nil
            {
                let new = try Authority(named: "gd2 \(authorityName)", now: now)
                try new.save(directory, authorityName)
                authority = new
            }
            guard let authority else { continue }
            let old = KeyPair(directory, leaf)
            // If the CA itself expires soon, the certificate would be reissued on every check.
            if let pair = old, !pair.isPostdated(now),
                pair.lasts(until: limit) || pair.lastsAsLong(as: authority)
            {
                continue
            }
            let key = KeyPair.newKey()
            let hosts = hosts + Installation.hosts(leaf == "node" ? installation : 0)
            let certificate = try authority.issue(
                to: key.publicKey, commonName: peer.description, hosts: hosts, now: now,
                renewing: old?.certificate)
            try KeyPair(certificate: certificate, key: key).save(directory, leaf)
            made = true
        }
        return made
    }

    /// The two certificates expire on different days if the node became a member after it joined.
    func needsRenewal(now: Date) -> Bool {
        let limit = now.addingTimeInterval(30 * 86_400)
        guard let own, own.lasts(until: limit), !own.isPostdated(now) else { return true }
        guard let member = KeyPair(directory, "peer"), !member.lasts(until: limit) else {
            return false
        }
        return nodeAuthority != nil
    }

    func makeDirectory() throws {
        try FileManager.default.createDirectory(
            atPath: directory, withIntermediateDirectories: true,
            attributes: [.posixPermissions: 0o700])
    }

    /// The CAs trusted for other nodes' certificates. There are two during a rotation.
    func nodeRoots() throws -> [Certificate] {
        guard let text = TextFile.read(path("node-ca.pem")) else { return [] }
        return try CertificateBundle.parse(text)
    }

    /// The CA that issued this node's certificate, which other nodes use to verify it.
    func ownRoot() throws -> Certificate? {
        let roots = try nodeRoots()
        return own.flatMap { CertificateChain.issuer(of: $0.certificate, among: roots) }
            ?? roots.first
    }

    /// Nil if this node is not a member.
    var nodeAuthority: Authority? { Authority(directory, "node-ca") }
    var memberAuthority: Authority? { Authority(directory, "peer-ca") }

    /// The fingerprint of the CA that this node uses to admit new nodes, or "" if it has no key.
    var nodeAuthorityDigest: String {
        get throws {
            guard let authority = nodeAuthority else { return "" }
            return String(try CertificateChain.fingerprint(of: authority.certificate).prefix(16))
        }
    }

    /// This node's key pair for TCP 24008.
    var own: KeyPair? { KeyPair(directory, "node") }
}

import Feature
import GD2Error
import GlusterModel
import RESTAPI
import StoreAPI

/// The CAs for ports 24008 and 2380, which are rotated together.
struct ClusterCACredentials: Credentials {
    static let kind = "cluster-ca"

    let local: LocalStore

    var kinds: [String] { [Self.kind] }

    static func credential(_ found: StoreAuthorities) -> Credential {
        var credential = Credential(
            kind: kind, grants: "the identity of any node, and so the whole store",
            versions: found.authorities.map { $0.fingerprint }, replacement: .builtIn,
            expires: found.authorities.filter { $0.signs }.map { $0.expires }.min())
        if let rotation = found.exchange, rotation.phase != "done" {
            credential.progress = "the CAs are being rotated; see glustercli cluster ca show"
        }
        return credential
    }

    func list(_ core: any VolumeCore) async throws(GD2Error) -> [Credential] {
        [Self.credential(try await local.calls.authorities())]
    }

    func apply(_ change: CredentialChange, for call: RouteCall?, _ core: any VolumeCore)
        async throws(GD2Error) -> DryRunInfo
    {
        let summary = try await local.calls.exchangeAuthorities(isDryRun: call == nil)
        return DryRunInfo(changes: [PendingChange(.set, "credential/\(Self.kind)", summary)])
    }
}

/// Unlike other sources, this one queries all nodes.
struct NodeCertificateCredentials: Credentials {
    let local: LocalStore

    var kinds: [String] { ["node-certificate"] }

    func list(_ core: any VolumeCore) async throws(GD2Error) -> [Credential] {
        let nodes = try await local.calls.nodes()
        return nodes.map { (node: PolledNode) -> Credential in
            let name = core.peerName(node.peer)
            var credential = Credential(
                kind: "node-certificate", subject: name, grants: "the store, as node \(name)",
                versions: ["\(node.peer)"],
                replacement: .command("glustercli credential replace cluster-ca"),
                revocation: .command("glustercli peer remove \(name)"),
                expires: node.report?.certificates.map { $0.expires }.min())
            credential.isRenewed = true
            credential.isShared = false
            return credential
        }
    }
}

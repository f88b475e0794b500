import Feature
import Formats
import GD2Error
import RESTAPI
import StoreAPI
import StoreMirror

/// The secret that signs GlusterD2's tokens. It is revoked while the ledger has its hash.
struct RESTSecret: Credentials {
    static let kind = "rest-secret"

    let cluster: ClusterAccess
    let ledger: LedgerCopy

    var kinds: [String] { [Self.kind] }

    static func value(in view: MirrorView) -> [UInt8]? {
        view.identity.flatMap { view.values[$0.keys.restTokenSecret]?.value }
    }

    static func credential(_ secret: [UInt8]) -> Credential {
        var credential = Credential(
            kind: kind, grants: "admin access to the REST API",
            versions: [String(decoding: secret, as: UTF8.self)], replacement: .builtIn,
            revocation: .builtIn)
        credential.elsewhere = "copy /var/lib/gd2/rest/auth to the clients that use the secret"
        return credential
    }

    func list(_ core: any VolumeCore) async throws(GD2Error) -> [Credential] {
        guard let secret = Self.value(in: cluster.mirror.view) else { return [] }
        var credential = Self.credential(secret)
        if ledger.current.isRetired(credential) { credential.versions = [] }
        return [credential]
    }

    func apply(_ change: CredentialChange, for call: RouteCall?, _ core: any VolumeCore)
        async throws(GD2Error) -> DryRunInfo
    {
        if call != nil {
            do { try await overwrite(revoking: change.action == .revoke) } catch {
                throw GD2Error(converting: error)
            }
        }
        let effect =
            change.credential.versions.isEmpty
            ? "a new cluster secret would grant admin access"
            : "clients with the current cluster secret would lose access"
        return DryRunInfo(changes: [
            .loss(of: "credential/\(Self.kind)", "\(effect), and all web sessions would end")
        ])
    }

    /// A revoked secret is also overwritten, so that even a program that ignores the ledger rejects
    /// the old value. Web sessions end because a holder of the secret may have created them.
    func overwrite(revoking: Bool) async throws {
        let keys = try await cluster.keys()
        let random: [UInt8] = (0..<32).map { _ in UInt8.random(in: 0...255) }
        let new = Array(random.hexadecimal.utf8)
        var retired: [Credential] = revoking ? [Self.credential(new)] : []
        if let old = try await cluster.store.get(keys.restTokenSecret) {
            // A ``TheftResponse`` that keeps retrying must not fill the ledger.
            if revoking, ledger.current.isRetired(Self.credential(old.value)) {
                _ = try await cluster.store.txn(if: [], then: [.deletePrefix(keys.webSessions)])
                return
            }
            retired.append(Self.credential(old.value))
        }
        try await cluster.local.updateLedger { $0.retire(retired) }
        let result = try await cluster.store.txn(
            if: HeldLocks.conditions,
            then: [.put(key: keys.restTokenSecret, value: new), .deletePrefix(keys.webSessions)])
        guard result.succeeded else {
            throw GD2Error(
                .conflict, "cannot change the cluster secret: its lock has expired; try again")
        }
        try await cluster.mirror.see(result.revision)
    }
}

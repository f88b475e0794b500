import Formats
import FoundationEssentials
import GlusterModel
import Logging
import Networks
import StoreAPI
import StoreMirror
import Volgen

/// The certificate of this node's bricks and of gd2-pmap, where networks need TLS. Bricks read it
/// again for each connection, so that nothing restarts when it is renewed.
actor NodeCertificate {
    private let authority: GlusterAuthority
    private let folder: String
    private let log: Logger
    /// When to look again.
    private var next: Date?
    /// The newest that was seen.
    private var wanted: CertificateState?

    init(authority: GlusterAuthority, folder: String, log: Logger) {
        self.authority = authority
        self.folder = folder
        self.log = log
    }

    func keep(_ cluster: ClusterState) async {
        do { try await renew(cluster) } catch {
            log.warning("no certificate for the bricks", metadata: ["error": "\(error)"])
        }
    }

    /// Returns immediately if the certificate is current.
    func renew(_ cluster: ClusterState, now: Date = Date()) async throws {
        guard cluster.networks.hasTLS, let peer = cluster.selfPeer,
            !cluster.unreadable.contains(where: { $0 == cluster.identity?.keys.certificateState })
        else { return }
        let state = cluster.certificates
        if wanted != state { (wanted, next) = (state, nil) }
        guard next.map({ $0 <= now }) ?? true else { return }
        let trust = try await trust(state)
        guard wanted == state else { return }
        let kept = try GlusterPKI.keep(
            in: folder, named: GraphBuilder.serverPrefix + peer.name,
            hosts: peer.addresses + peer.interfaces, trust: trust, for: Limits.certificateLeft,
            now: now)
        next = now + Limits.day
        if kept.isNew { log.notice("certificate of the bricks made") }
        if let oldest = state.trusted.first, oldest > 0 { try await authority.destroy(oldest - 1) }
    }

    private func trust(_ state: CertificateState) async throws -> [TrustedCA] {
        var trust: [TrustedCA] = []
        for generation in state.trusted {
            let revoked = state.revoked.filter { $0.generation == generation }
                .compactMap { [UInt8](hexadecimal: $0.serial) }
            trust.append(TrustedCA(try await authority.get(generation), revoked: revoked))
        }
        return trust
    }
}

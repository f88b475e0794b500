import Feature
import Formats
import FoundationEssentials
import GD2Error
import GlusterModel
import Logging
import Networks
import StoreAPI
import StoreMirror
import Volgen

/// The certificate of this node's bricks and gd2-pmap, for networks that use TLS. Bricks reread it
/// for each connection, so a renewal needs no restart.
actor NodeCertificate {
    private let authority: GlusterAuthority
    private let directory: String
    private let log: Logger
    /// The time of the next check.
    private var next: Date?
    /// The most recent state from the store.
    private var wanted: CertificateState?

    init(authority: GlusterAuthority, directory: String, log: Logger) {
        self.authority = authority
        self.directory = directory
        self.log = log
    }

    nonisolated var handler: NodeHandler {
        NodeHandler(DataPathCalls.trust) { generations, _ throws(GD2Error) in
            do { return try await self.summary(generations) } catch {
                throw GD2Error(.unavailable, "cannot read the network CA: \(error)")
            }
        }
    }

    private func summary(_ generations: [Int]) async throws -> DataPathCalls.NodeTrust {
        var authorities: [PEMPair] = []
        for generation in generations.prefix(2) {
            if let found = try await authority.find(generation) { authorities.append(found) }
        }
        return try GlusterPKI.summary(of: authorities, in: directory)
    }

    func keep(_ cluster: ClusterState) async {
        do { try await renew(cluster) } catch {
            log.warning("failed to renew the brick certificate", metadata: ["error": "\(error)"])
        }
    }

    /// Returns immediately if the certificate is current.
    func renew(_ cluster: ClusterState, now: Date = Date()) async throws {
        guard cluster.networks.hasTLS, let peer = cluster.selfPeer,
            !cluster.unreadable.contains(where: { $0 == cluster.identity?.keys.certificateState })
        else { return }
        let state = cluster.certificates
        if wanted != state { (wanted, next) = (state, nil) }
        // A check that is due much later was planned before the clock was set back.
        guard next.map({ $0 <= now || $0 > now + 2 * Limits.day }) ?? true else { return }
        let trust = try await trust(state)
        guard wanted == state else { return }
        let kept = try GlusterPKI.keep(
            in: directory, named: GraphBuilder.serverPrefix + peer.name,
            hosts: peer.addresses + peer.interfaces, trust: trust, for: Limits.certificateLeft,
            now: now)
        next = now + Limits.day
        if kept.isNew { log.notice("issued a new brick certificate") }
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

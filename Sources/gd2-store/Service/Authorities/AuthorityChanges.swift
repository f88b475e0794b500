import Certificates
import Formats
import FoundationEssentials
import GD2Error
import GlusterModel
import Logging
import Membership
import StoreAPI
import StoreSchema
import X509

/// Handles an operator's requests to show and rotate the CAs.
struct AuthorityChanges: Sendable {
    let node: NodeParts
    let store: any KeyValueStore
    let controller: CARotationController

    private var keys: StoreKeys { node.state.keys }

    // MARK: Show

    func known() throws -> StoreAuthorities {
        let shown = node.authorities.shown
        let member = node.authorities.inventory.member
        var all = try list("node-ca", .nodes) { $0 == shown }
        if let member { all += try list("peer-ca", .members) { $0 == member.shown } }
        return StoreAuthorities(
            authorities: all, exchange: try exchange(), removed: try controller.revocation.removed()
        )
    }

    private func list(
        _ name: String, _ use: StoreAuthorities.Use, signs: (String) -> Bool
    ) throws -> [StoreAuthorities.Authority] {
        try node.certificates.roots(name).map { root in
            let fingerprint = try CertificateChain.fingerprint(of: root)
            return StoreAuthorities.Authority(
                use: use, fingerprint: fingerprint,
                expires: Int64(root.notValidAfter.timeIntervalSince1970), signs: signs(fingerprint))
        }
    }

    private func exchange() throws -> StoreAuthorities.Exchange? {
        let known = try node.peers.rotation.map(KnownRotation.init)
        if let known, known.phase != .done {
            let lacking = known.rotation.pendingNodes(controller.queriedPeers).map { pending in
                StoreAuthorities.PendingNode(
                    peer: pending.peer, name: pending.name, message: Self.text(pending))
            }
            return .init(
                phase: known.phase.rawValue, began: known.record.began, ended: nil,
                lacking: lacking)
        }
        if let spec = node.peers.rotationRequest {
            return .init(phase: "asked", began: spec.requestedAt, ended: nil, lacking: [])
        }
        return known.map {
            .init(
                phase: $0.phase.rawValue, began: $0.record.began, ended: $0.record.ended,
                lacking: [])
        }
    }

    private static func text(_ pending: PendingNode) -> String {
        switch pending.what {
        case .unreachable:
            "node is unreachable; start it or, if it is permanently gone, run glustercli peer "
                + "remove \(pending.name) --force"
        case .unreported:
            "node has not reported its CA status; check that it runs the same gd2 version as the "
                + "other nodes"
        case .trust: "node does not trust the new CA yet"
        case .certificate: "node has no certificate from the new CA yet"
        case .keys: "node has not received the new CA keys yet"
        case .member: "etcd is not running; check systemctl status gd2-etcd"
        case .restart: "gd2 will restart etcd on the node when all etcd voters are online"
        case .memberCertificate: "etcd has no certificate from the new CA yet"
        case .retirement: "node still trusts the old CA"
        }
    }

    // MARK: Rotate

    func exchange(isDryRun: Bool) async throws -> String {
        guard !node.state.isExternal else {
            throw GD2Error(
                .conflict,
                "cannot rotate the CAs: the cluster uses an external etcd, and CA rotation is "
                    + "supported only when gd2 manages etcd"
            )
        }
        try await FeatureGates(store: store, build: node.schema.build).require(.caRotation)
        // Read the request first, because the leader deletes it when it creates the record.
        let isRequested = try await store.get(keys.rotationRequest) != nil
        let running = try await store.get(keys.authorities).map { found in
            try RecordCoding.decode(StoredCARotation.self, from: found.value)
        }
        if isRequested || running.map({ $0.phase != .done }) ?? false {
            throw GD2Error(
                .conflict,
                "a CA rotation is already in progress; see glustercli cluster ca show")
        }
        let peers = node.peers.peers.count
        let away = controller.queriedPeers.filter { !$0.isReachable }.map(\.name).sorted()
        var text =
            "the CAs for node-to-node traffic (TCP port 24008) and for etcd "
            + "\(isDryRun ? "would be" : "will be") rotated on \(peers.counted("node")) "
            + "in three phases"
        let tokens = node.peers.tokens.count
        if tokens > 0 {
            text +=
                "; \(tokens.counted("join token")) will stop working in the second phase"
        }
        if !away.isEmpty {
            text +=
                "; the rotation cannot finish until gd2 can reach \(away.joined(separator: ", "))"
        }
        if isDryRun { return text }
        let spec = StoredRotationRequest(requestedAt: Int64(Date().timeIntervalSince1970))
        let result = try await store.txn(
            if: [.createRevision(key: keys.rotationRequest, equals: 0)],
            then: [.put(key: keys.rotationRequest, value: RecordCoding.encode(spec))])
        guard result.succeeded else {
            throw GD2Error(.conflict, "a CA rotation has already been requested")
        }
        node.log.notice("CA rotation requested")
        try await node.peers.wait(for: result.revision)
        return text
    }
}

import GlusterModel
import RESTAPI
import StoreAPI
import StoreMirror

/// The routes for the cluster's CAs. Like ``ClusterRoutes``, they call gd2-store directly.
struct AuthorityRoutes: Sendable {
    let local: LocalStore
    let cluster: ClusterReader

    var listed: [RouteHandler] {
        [
            .read(API.getAuthorities) { _ in
                let found = try await local.read("the CAs") {
                    try await local.calls.authorities()
                }
                return AuthoritiesInfo(found)
            },
            .change(API.exchangeAuthorities, .around) { _, _ in
                _ = try await local.require()
                let summary = try await local.calls.exchangeAuthorities(isDryRun: true)
                return DryRunInfo(changes: [PendingChange(.set, "cluster", summary)])
            } answer: { _, _ in
                _ = try await local.require()
                return OutcomeInfo(
                    message: try await local.calls.exchangeAuthorities(isDryRun: false))
            },
            .read(API.getHTTPSTrust) { _ in
                try HTTPSRecords(view: local.mirror.view).trust(in: cluster.current)
            },
        ]
    }
}

extension AuthoritiesInfo {
    init(_ found: StoreAuthorities) {
        self.init(
            authorities: found.authorities.map { authority in
                AuthorityInfo(
                    use: authority.use.rawValue, fingerprint: authority.fingerprint,
                    expires: authority.expires, signs: authority.signs)
            }, exchange: found.exchange.map(CARotationInfo.init),
            removed: RemovedHolderInfo.all(found))
    }
}

extension RemovedHolderInfo {
    static func all(_ found: StoreAuthorities) -> [Self]? {
        guard !found.removed.isEmpty else { return nil }
        return found.removed.map { removed in
            Self(
                peerID: removed.peer.description, name: removed.name, removed: removed.removed,
                message: removed.message)
        }
    }
}

extension CARotationInfo {
    init(_ exchange: StoreAuthorities.Exchange) {
        self.init(
            phase: exchange.phase, began: exchange.began, ended: exchange.ended,
            lacking: exchange.lacking.map { pending in
                AuthorityLackInfo(
                    peerID: pending.peer.description, name: pending.name, message: pending.message)
            })
    }
}

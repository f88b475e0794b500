import GD2Error
import GlusterModel
import RESTAPI
import StoreAPI
import StoreMirror

/// The peer routes: the five from GlusterD2, plus maintenance, join tokens and pairing.
struct PeerRoutes: Sendable {
    let changes: PeerChanges
    private var local: LocalStore { changes.local }
    private var cluster: ClusterAccess { changes.cluster }

    var listed: [RouteHandler] { reads + writes + maintenance + tokens + [pair] }

    private func presenter(_ state: ClusterState) async -> PeerPresenter {
        PeerPresenter(state: state, view: local.mirror.view, probed: await local.peers())
    }

    private var reads: [RouteHandler] {
        [
            .list(API.getPeers) { call, page in
                let (key, value) = (call.query["key"], call.query["value"])
                let state = try cluster.current()
                let presenter = await presenter(state)
                let peers = state.peers.values.filter {
                    $0.metadata.matches(key: key, value: value)
                }
                .sorted { ($0.name, $0.id) < ($1.name, $1.id) }
                return page.take(peers) { "\($0.name) \($0.id)" }.map(presenter.info)
            },
            .read(API.getPeer) { call in
                let state = try cluster.current()
                let peer = try await local.names.peer(call["peer"], in: state)
                return await presenter(state).info(peer)
            },
        ]
    }

    private var writes: [RouteHandler] {
        [
            .change(API.addPeer, .around) { body, _ in
                try await changes.planAdd(body)
            } reply: { body, _ in
                let peer = try await changes.add(body)
                let info = await presenter(try cluster.current()).info(peer)
                return try Reply(info, location: "/v1/peers/\(peer.id)")
            },
            .change(API.editPeer, .around) { body, call in
                try await changes.planEdit(call["peer"], body)
            } answer: { body, call in
                let peer = try await changes.edit(call["peer"], body)
                return await presenter(try cluster.current()).info(peer)
            },
            .change(API.deletePeer, .around) { _, call in
                try await changes.planRemove(call["peer"], force: call.flag("force"))
            } answer: { _, call in
                try await changes.remove(call["peer"], force: call.flag("force"))
            },
        ]
    }

    private var maintenance: [RouteHandler] {
        [(API.maintenanceEnter, true), (API.maintenanceExit, false)].map { route, isEntering in
            .change(route, .around) { _, call in
                try await maintenance(isEntering, call).plan()
            } answer: { _, call in
                try await answer(to: maintenance(isEntering, call))
            }
        }
    }

    /// If these two are inlined, Swift 6.3.1 crashes in a release build (LLVM's CoroSplit).
    @inline(never) private func answer(to maintenance: Maintenance) async throws -> PeerInfo {
        let peer = try await maintenance.change()
        let presenter = await presenter(try cluster.current())
        return presenter.info(peer)
    }

    @inline(never) private func maintenance(_ isEntering: Bool, _ call: APICall) throws
        -> Maintenance
    {
        Maintenance(
            peers: changes, name: call["peer"], isEntering: isEntering,
            isForced: try call.flag("force"))
    }

    // MARK: Adding nodes

    private var tokens: [RouteHandler] {
        [
            .read(API.joinTokens) { _ in
                let tokens = try await local.read("the join tokens") {
                    try await local.calls.tokens()
                }
                return tokens.sorted { ($0.created, $0.id) < ($1.created, $1.id) }
                    .map(TokenInfo.init)
            },
            .change(API.joinTokenCreate) { body, _ in
                let (valid, uses) = try Self.token(body)
                _ = try await cluster.fresh()
                return try await local.plan(
                    .createToken(validFor: valid, uses: uses), .create, "token")
            } answer: { body, _ in
                let (valid, uses) = try Self.token(body)
                _ = try await cluster.fresh()
                let made = try await local.calls.createToken(validFor: valid, uses: uses)
                return TokenCreated(info: TokenInfo(made.token), token: made.secret)
            },
            .change(API.joinTokenRevoke, .around) { _, call in
                let id = call["token"]
                _ = try await cluster.fresh()
                return try await local.plan(
                    .revokeToken(id: id), .delete, "token/\(Redaction.text(id))")
            } answer: { _, call in
                _ = try await cluster.fresh()
                try await local.calls.revokeToken(call["token"])
            },
        ]
    }

    /// Called on the node that is to be added, before it belongs to the cluster.
    private var pair: RouteHandler {
        .change(API.pair) { body, _ in
            try await local.plan(.pair(validFor: Self.validity(body.validSeconds)), .create, "code")
        } answer: { body, _ in
            let valid = try Self.validity(body.validSeconds)
            _ = try await local.require()
            let made = try await local.calls.pair(validFor: valid)
            let own = cluster.reader.current.selfPeer
            let address = own?.addresses.first { !PeerAddress.isLoopback($0) }
            return PairInfo(
                code: made.code, expires: made.expires, host: address ?? own?.name ?? "THIS_HOST")
        }
    }

    private static func token(_ body: TokenCreateReq) throws -> (valid: Duration, uses: Int) {
        let uses = body.uses ?? 1
        guard (1...Limits.tokenUsesMax).contains(uses) else {
            throw GD2Error(
                .invalid,
                "the token's use limit must be between 1 and \(Limits.tokenUsesMax), got \(uses)"
            )
        }
        return (try validity(body.validSeconds), uses)
    }

    private static func validity(_ seconds: Int?) throws(GD2Error) -> Duration {
        let seconds = seconds ?? Limits.tokenSeconds
        guard (1...Limits.tokenSecondsMax).contains(seconds) else {
            throw GD2Error(
                .invalid,
                "valid-seconds must be between 1 and \(Limits.tokenSecondsMax), got \(seconds)")
        }
        return .seconds(seconds)
    }
}

extension TokenInfo {
    init(_ token: JoinToken) {
        self.init(
            id: token.id, created: token.created, expires: token.expires, usesLeft: token.usesLeft)
    }
}

import GD2Error
import GlusterModel
import HTTPTypes
import Hummingbird
import RESTAPI
import StoreAPI
import StoreMirror

/// The routes of peers: GD2's five, and those of taking nodes in.
struct PeerRoutes: Sendable {
    let changes: PeerChanges
    let checkRemoval: VolumeChanges.RemovalCheck
    private var local: LocalStore { changes.local }
    private var volumes: VolumeChanges { changes.volumes }

    var listed: [ListedRoute] { reads + writes + maintenance + tokens + [pair] }

    private func shapes(_ state: ClusterState) async -> PeerShapes {
        PeerShapes(state: state, view: local.mirror.view, probed: await local.peers())
    }

    private var reads: [ListedRoute] {
        [
            .list("GetPeers", "/v1/peers", query: [.text("key"), .text("value")]) {
                request, _, page in
                let (key, value) = (request.query("key"), request.query("value"))
                let state = try volumes.current()
                let shapes = await shapes(state)
                let peers = state.peers.values.filter {
                    $0.metadata.matches(key: key, value: value)
                }
                .sorted { ($0.name, $0.id) < ($1.name, $1.id) }
                return page.take(peers) { "\($0.name) \($0.id)" }.map(shapes.info)
            },
            .get("GetPeer", "/v1/peers/{peer}") { _, context in
                let state = try volumes.current()
                let peer = try await changes.local.names.peer(
                    context.parameters.require("peer"), in: state)
                return await shapes(state).info(peer)
            },
        ]
    }

    private var writes: [ListedRoute] {
        [
            ListedRoute(
                name: "AddPeer", method: .post, path: "/v1/peers", request: PeerAddReq.self,
                response: PeerInfo.self, success: [201]
            ) { request, _ in
                let peer = try await changes.add(request.value(PeerAddReq.self))
                let info = await shapes(try volumes.current()).info(peer)
                var response = try Response.json(info, status: .created)
                response.headers[.location] = "/v1/peers/\(peer.id)"
                return response
            }.keptAround().planned { request, _ in
                try await changes.planAdd(request.value(PeerAddReq.self))
            },
            ListedRoute(
                name: "EditPeer", method: .post, path: "/v1/peers/{peer}",
                request: PeerEditReq.self,
                response: PeerInfo.self
            ) { request, context in
                let peer = try await changes.edit(
                    context.parameters.require("peer"), request.value(PeerEditReq.self))
                return try Response.json(await shapes(try volumes.current()).info(peer))
            }.keptAround().planned { request, context in
                try await changes.planEdit(
                    context.parameters.require("peer"), request.value(PeerEditReq.self))
            },
            ListedRoute(
                name: "DeletePeer", method: .delete, path: "/v1/peers/{peer}", success: [204],
                query: [.flag("force")]
            ) {
                request, context in
                try await changes.remove(
                    context.parameters.require("peer"), force: request.flag("force"))
                return Response(status: .noContent)
            }.keptAround().planned { request, context in
                try await changes.planRemove(
                    context.parameters.require("peer"), force: request.flag("force"))
            },
        ]
    }

    private var maintenance: [ListedRoute] {
        [true, false].map { isEntering in
            let path = "/v1/peers/{peer}/maintenance/\(isEntering ? "enter" : "exit")"
            return ListedRoute(
                name: isEntering ? "MaintenanceEnter" : "MaintenanceExit", method: .post,
                path: path, response: PeerInfo.self, query: isEntering ? [.flag("force")] : []
            ) { request, context in
                try await answer(to: maintenance(isEntering, request, context))
            }.keptAround().planned { request, context in
                try await maintenance(isEntering, request, context).plan()
            }
        }
    }

    /// Where these two are inlined, Swift 6.3.1 crashes in a release build (LLVM's CoroSplit).
    @inline(never) private func answer(to maintenance: Maintenance) async throws -> Response {
        let peer = try await maintenance.change()
        let shapes = await shapes(try volumes.current())
        return try Response.json(shapes.info(peer))
    }

    @inline(never) private func maintenance(
        _ isEntering: Bool, _ request: Request, _ context: RESTContext
    ) throws -> Maintenance {
        Maintenance(
            peers: changes, name: try context.parameters.require("peer"), isEntering: isEntering,
            isForced: try request.flag("force"), checkRemoval: checkRemoval)
    }

    // MARK: Taking nodes in

    private static let tokensPath = "/v1/peers/tokens"

    private var tokens: [ListedRoute] {
        [
            .get("JoinTokens", Self.tokensPath) { _, _ in
                let tokens = try await local.read("the join tokens") {
                    try await local.calls.tokens()
                }
                return tokens.sorted { ($0.created, $0.id) < ($1.created, $1.id) }
                    .map(TokenInfo.init)
            },
            .init(
                name: "JoinTokenCreate", method: .post, path: Self.tokensPath,
                request: TokenCreateReq.self, response: TokenCreated.self, success: [201],
                needsBody: false
            ) { request, _ in
                let (valid, uses) = try await Self.token(request)
                _ = try await volumes.fresh()
                let made = try await local.calls.createToken(validFor: valid, uses: uses)
                return try Response.json(
                    TokenCreated(info: TokenInfo(made.token), token: made.secret), status: .created)
            }.neverKept().planned { request, _ in
                let (valid, uses) = try await Self.token(request)
                _ = try await volumes.fresh()
                return try await local.plan(
                    .createToken(validFor: valid, uses: uses), .create, "token")
            },
            .init(
                name: "JoinTokenRevoke", method: .delete, path: Self.tokensPath + "/{token}",
                success: [204]
            ) {
                _, context in
                let id = try context.parameters.require("token")
                _ = try await volumes.fresh()
                try await local.calls.revokeToken(id)
                return Response(status: .noContent)
            }.keptAround().planned { _, context in
                let id = try context.parameters.require("token")
                _ = try await volumes.fresh()
                return try await local.plan(.revokeToken(id: id), .delete, "token/\(id)")
            },
        ]
    }

    /// Asked of the node that is to be added, which has nobody to talk to yet.
    private var pair: ListedRoute {
        .init(
            name: "Pair", method: .post, path: "/v1/peers/pair", request: PairReq.self,
            response: PairInfo.self, needsBody: false
        ) { request, _ in
            let valid = try await Self.pairing(request)
            _ = try await local.require()
            let made = try await local.calls.pair(validFor: valid)
            let own = volumes.cluster.current.selfPeer
            let address = own?.addresses.first { !PeerAddress.isLoopback($0) }
            return try Response.json(
                PairInfo(
                    code: made.code, expires: made.expires,
                    host: address ?? own?.name ?? "THIS_HOST"))
        }.neverKept().planned { request, _ in
            try await local.plan(.pair(validFor: Self.pairing(request)), .create, "code")
        }
    }

    private static func token(_ request: Request) async throws -> (valid: Duration, uses: Int) {
        let body = try await request.value(TokenCreateReq.self, absent: TokenCreateReq())
        let uses = body.uses ?? 1
        guard (1...Limits.tokenUsesMax).contains(uses) else {
            throw GD2Error(.invalid, "uses must be 1 to \(Limits.tokenUsesMax), not \(uses)")
        }
        return (try validity(body.validSeconds), uses)
    }

    private static func pairing(_ request: Request) async throws -> Duration {
        try validity(await request.value(PairReq.self, absent: PairReq()).validSeconds)
    }

    private static func validity(_ seconds: Int?) throws(GD2Error) -> Duration {
        let seconds = seconds ?? Limits.tokenSeconds
        guard (1...Limits.tokenSecondsMax).contains(seconds) else {
            throw GD2Error(
                .invalid,
                "valid-seconds must be 1 to \(Limits.tokenSecondsMax), not \(seconds)")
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

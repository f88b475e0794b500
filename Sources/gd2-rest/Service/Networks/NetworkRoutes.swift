import GD2Error
import HTTPTypes
import Hummingbird
import Networks
import RESTAPI
import StoreAPI
import StoreMirror
import StoreSchema

/// The cluster's networks: where servers and clients have which addresses.
struct NetworkRoutes: Sendable {
    private static let path = "/v1/networks"
    private static let one = path + "/{network}"

    let local: LocalStore
    let volumes: VolumeChanges

    var listed: [ListedRoute] { reads + writes }

    private var reads: [ListedRoute] {
        [
            .get("NetworkList", Self.path) { _, _ in
                let state = try volumes.current()
                try state.requireNetworks(to: "list the networks")
                return state.networks.networks.map(NetworkShapes(state).info)
            },
            .get("NetworkShow", Self.one) { _, context in
                let state = try volumes.current()
                let name = try context.parameters.require("network")
                try state.requireNetworks(to: "show network \(name)")
                return try NetworkShapes(state).info(NetworkWish.find(name, in: state.networks))
            },
        ]
    }

    private var writes: [ListedRoute] {
        [
            ListedRoute(
                name: "NetworkCreate", method: .post, path: Self.path, request: NetworkReq.self,
                response: NetworkInfo.self, success: [201]
            ) { request, context in
                let body = try await request.value(NetworkReq.self)
                let info = try await change(context.change(), status: .created) { map in
                    try NetworkWish.creating(body, among: map)
                }
                var response = try Response.json(info, status: .created)
                response.headers[.location] = "\(Self.path)/\(info.name)"
                return response
            }.planned { request, _ in
                let body = try await request.value(NetworkReq.self)
                return try await plan { try NetworkWish.creating(body, among: $0) }
            },
            ListedRoute(
                name: "NetworkEdit", method: .post, path: Self.one, request: NetworkReq.self,
                response: NetworkInfo.self
            ) { request, context in
                let body = try await request.value(NetworkReq.self)
                let name = try context.parameters.require("network")
                return try Response.json(
                    await change(context.change(), status: .ok) { map in
                        try NetworkWish.editing(name, body, among: map)
                    })
            }.planned { request, context in
                let body = try await request.value(NetworkReq.self)
                let name = try context.parameters.require("network")
                return try await plan { try NetworkWish.editing(name, body, among: $0) }
            },
            ListedRoute(name: "NetworkDelete", method: .delete, path: Self.one, success: [204]) {
                _, context in
                let name = try context.parameters.require("network")
                try await store(context.change(), answer: StoredAnswer(status: 204)) { map in
                    try NetworkWish.deleting(name, from: map)
                }
                return Response(status: .noContent)
            }.planned { _, context in
                let name = try context.parameters.require("network")
                let state = try await volumes.fresh()
                let network = try NetworkWish.find(name, in: state.networks)
                try Self.check(NetworkWish.deleting(name, from: state.networks), state)
                return DryRunInfo(changes: [
                    PendingChange(
                        .delete, "network/\(network.name)",
                        "network \(network.name) would be deleted")
                ])
            },
        ]
    }

    private static func check(_ next: [Network], _ state: ClusterState) throws(GD2Error) {
        try state.requireNetworks(to: "change the networks")
        try state.requireAllVolumes(to: "change the networks")
        try state.networks.checkChange(to: NetworkMap(next), volumes: state.volumes.values)
    }

    private func plan(
        _ wish: (NetworkMap) throws -> NetworkWish
    ) async throws -> DryRunInfo {
        let state = try await volumes.fresh()
        let wish = try wish(state.networks)
        try Self.check(wish.networks, state)
        if wish.before == wish.network { return DryRunInfo(changes: []) }
        let text = { (network: Network) in
            var parts = network.subnets.map(\.description) + network.clients.map { "clients \($0)" }
            if network.tls != .off { parts.append("TLS \(network.tls)") }
            if let name = network.hostName { parts.append("host name \(name)") }
            return parts.joined(separator: ", ")
        }
        return DryRunInfo(
            changes: [
                PendingChange(
                    wish.before == nil ? .create : .set, "network/\(wish.network.name)",
                    "network \(wish.network.name) would be \(text(wish.network))",
                    from: wish.before.map(text), to: text(wish.network))
            ],
            notes: NetworkShapes(state, networks: NetworkMap(wish.networks)).notes(on: wish.network)
        )
    }

    private func change(
        _ asked: ChangeRequest, status: HTTPResponse.Status,
        _ wish: (NetworkMap) throws -> NetworkWish
    ) async throws -> NetworkInfo {
        try await volumes.gates.require(.networks)
        let state = try await volumes.fresh()
        let wanted = try wish(state.networks)
        let info = NetworkShapes(state, networks: NetworkMap(wanted.networks)).info(wanted.network)
        try await store(asked, answer: StoredAnswer(status: status.code, json: info)) { map in
            try wish(map).networks
        }
        return info
    }

    private func store(
        _ asked: ChangeRequest, answer: StoredAnswer, _ change: (NetworkMap) throws -> [Network]
    ) async throws {
        let (store, mirror) = (volumes.store, local.mirror)
        let keys = try await mirror.identity(of: store).keys
        let key = keys.networks
        for _ in 0..<Limits.storeTries {
            let state = try await volumes.fresh()
            let known = mirror.view.values[key]
            let next = try change(state.networks)
            try Self.check(next, state)
            let value = try RecordCoding.encode(StoredNetworks(next))
            let result = try await store.txn(
                if: [
                    known.map { .modRevision(key: key, equals: $0.modRevision) }
                        ?? .createRevision(key: key, equals: 0)
                ] + asked.conditions(keys),
                then: [.put(key: key, value: value)] + asked.keeping(keys, answer: answer))
            try await mirror.see(result.revision)
            if result.succeeded { return }
            try await asked.checkConditions(keys, store)
        }
        throw GD2Error(.conflict, "the networks are being changed by others: try again")
    }
}

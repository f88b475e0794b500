import GD2Error
import Networks
import RESTAPI
import StoreAPI
import StoreMirror
import StoreSchema

/// The routes for the cluster's networks, which determine the addresses that nodes and clients use.
struct NetworkRoutes: Sendable {
    let cluster: ClusterAccess

    var listed: [RouteHandler] { reads + writes }

    private var reads: [RouteHandler] {
        [
            .read(API.networkList) { _ in
                let state = try cluster.current()
                try state.requireNetworks(to: "list the networks")
                return state.networks.networks.map(NetworkPresenter(state).info)
            },
            .read(API.networkShow) { call in
                let state = try cluster.current()
                let name = call["network"]
                try state.requireNetworks(to: "show network \(name)")
                return try NetworkPresenter(state).info(NetworkSpec.find(name, in: state.networks))
            },
        ]
    }

    private var writes: [RouteHandler] {
        [
            .change(API.networkCreate, .inItsTxn) { body, _ in
                try await plan { try NetworkSpec.creating(body, among: $0) }
            } reply: { body, call in
                let info = try await change(call.change, status: 201) { map in
                    try NetworkSpec.creating(body, among: map)
                }
                return try Reply(info, location: "/v1/networks/\(info.name)")
            },
            .change(API.networkEdit, .inItsTxn) { body, call in
                try await plan { try NetworkSpec.editing(call["network"], body, among: $0) }
            } answer: { body, call in
                try await change(call.change, status: 200) { map in
                    try NetworkSpec.editing(call["network"], body, among: map)
                }
            },
            .change(API.networkDelete, .inItsTxn) { _, call in
                let name = call["network"]
                let state = try await cluster.fresh()
                let network = try NetworkSpec.find(name, in: state.networks)
                try Self.check(NetworkSpec.deleting(name, from: state.networks), state)
                return DryRunInfo(changes: [
                    PendingChange(
                        .delete, "network/\(network.name)",
                        "network \(network.name) would be deleted")
                ])
            } answer: { _, call in
                try await store(call.change, answer: StoredAnswer(status: 204)) { map in
                    try NetworkSpec.deleting(call["network"], from: map)
                }
            },
        ]
    }

    private static func check(_ next: [Network], _ state: ClusterState) throws(GD2Error) {
        try state.requireNetworks(to: "change the networks")
        try state.requireAllVolumes(to: "change the networks")
        try state.networks.checkChange(to: NetworkMap(next), volumes: state.volumes.values)
    }

    private func plan(
        _ spec: (NetworkMap) throws -> NetworkSpec
    ) async throws -> DryRunInfo {
        let state = try await cluster.fresh()
        let spec = try spec(state.networks)
        try Self.check(spec.networks, state)
        if spec.before == spec.network { return DryRunInfo(changes: []) }
        let text = { (network: Network) in
            var parts = network.subnets.map(\.description) + network.clients.map { "clients \($0)" }
            if network.tls != .off { parts.append("TLS \(network.tls)") }
            if let name = network.hostName { parts.append("host name \(name)") }
            return parts.joined(separator: ", ")
        }
        return DryRunInfo(
            changes: [
                PendingChange(
                    spec.before == nil ? .create : .set, "network/\(spec.network.name)",
                    "network \(spec.network.name) would be configured as \(text(spec.network))",
                    from: spec.before.map(text), to: text(spec.network))
            ],
            notes: NetworkPresenter(state, networks: NetworkMap(spec.networks)).notes(
                on: spec.network)
        )
    }

    private func change(
        _ changeRequest: ChangeRequest, status: Int,
        _ spec: (NetworkMap) throws -> NetworkSpec
    ) async throws -> NetworkInfo {
        try await cluster.gates.require(.networks)
        let state = try await cluster.fresh()
        let wanted = try spec(state.networks)
        let info = NetworkPresenter(state, networks: NetworkMap(wanted.networks)).info(
            wanted.network)
        try await store(changeRequest, answer: StoredAnswer(status: status, json: info)) { map in
            try spec(map).networks
        }
        return info
    }

    private func store(
        _ changeRequest: ChangeRequest, answer: StoredAnswer,
        _ change: (NetworkMap) throws -> [Network]
    ) async throws {
        let (store, mirror) = (cluster.store, cluster.mirror)
        let keys = try await mirror.identity(of: store).keys
        let key = keys.networks
        for _ in 0..<Limits.storeTries {
            let state = try await cluster.fresh()
            let known = mirror.view.values[key]
            let next = try change(state.networks)
            try Self.check(next, state)
            let value = try RecordCoding.encode(StoredNetworks(next))
            let names = next.map(\.name).sorted().joined(separator: ",")
            let result = try await store.txn(
                if: [
                    known.map { .modRevision(key: key, equals: $0.modRevision) }
                        ?? .createRevision(key: key, equals: 0)
                ] + changeRequest.conditions(keys),
                then: cluster.events.adding(
                    [StoredEvent(.networksChanged, ["networks": names])],
                    to: [.put(key: key, value: value)] + changeRequest.keeping(keys, answer: answer)
                ))
            try await mirror.see(result.revision)
            if result.succeeded { return }
            try await changeRequest.checkConditions(keys, store)
        }
        throw GD2Error(.conflict, "another request is changing the networks; try again")
    }
}

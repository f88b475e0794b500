import EtcdAPI
import GRPCCore

/// The direct route to an external etcd. Other nodes are served over it, so a call is relayed at
/// most once.
struct DirectRoute: StoreRoute {
    let upstream: Upstream

    var kv: Etcdserverpb_KV.Client<Transport> { upstream.kv }
    var watch: Etcdserverpb_Watch.Client<Transport> { upstream.watch }
    var lease: Etcdserverpb_Lease.Client<Transport> { upstream.lease }

    func calling<Value: Sendable>(
        _ body: @escaping @Sendable () async throws -> Value
    ) async throws -> Value {
        try check()
        return try await upstream.calling(body)
    }

    func following<Value: Sendable>(
        _ body: @escaping @Sendable () async throws -> Value
    ) async throws -> Value {
        try check()
        return try await upstream.following(body)
    }

    private func check() throws {
        guard upstream.answersDirectly else {
            throw RPCError(
                code: .unavailable,
                message: "this node has no direct connection to the external etcd")
        }
    }
}

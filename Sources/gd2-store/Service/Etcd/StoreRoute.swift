import EtcdAPI
import GRPCNIOTransportHTTP2Posix

/// A route to etcd.
protocol StoreRoute: Sendable {
    typealias Transport = HTTP2ClientTransport.Posix
    var kv: Etcdserverpb_KV.Client<Transport> { get }
    var watch: Etcdserverpb_Watch.Client<Transport> { get }
    var lease: Etcdserverpb_Lease.Client<Transport> { get }

    /// Runs a call, and cancels it if the route no longer leads to etcd.
    func calling<Value: Sendable>(
        _ body: @escaping @Sendable () async throws -> Value
    ) async throws -> Value

    /// Runs a stream for as long as the route stays the same.
    func following<Value: Sendable>(
        _ body: @escaping @Sendable () async throws -> Value
    ) async throws -> Value
}

import EtcdAPI
import EventLoops
import GRPCCore
import GRPCNIOTransportHTTP2Posix
import LocalGRPC
import NIOCore
import ServiceLifecycle

/// The connection to this node's etcd over mTLS, or to an endpoint of an external etcd. While etcd
/// is unreachable, calls fail immediately.
struct EtcdConnection: Service {
    typealias Transport = HTTP2ClientTransport.Posix
    let client: GRPCClient<Transport>
    private var dialing: DialGate?

    init(address: HostPort, certificates: EtcdCertificates, gate: DialGate) throws {
        var config = Self.transportConfig(reconnectMaxMs: Limits.reconnectMaxMs)
        // On loopback, a late response only means that the node is busy, and reconnecting would
        // disrupt every node that uses this voter.
        config.connection.keepalive?.timeout = .seconds(60)
        config.channelDebuggingCallbacks.onCreateTCPConnection = { channel in
            gate.pass(on: channel.eventLoop).flatMap { answerPings(on: channel) }
        }
        let transport = try Transport(
            target: address.target,
            transportSecurity: .mTLS(
                certificateChain: [.file(path: certificates.path("client.pem"), format: .pem)],
                privateKey: .file(path: certificates.path("client.key"), format: .pem)
            ) { tls in
                tls.trustRoots = .certificates([
                    .file(path: certificates.path("client-ca.pem"), format: .pem)
                ])
                // etcd listens on loopback, and this CA signs only for this node's etcd.
                tls.serverCertificateVerification = .noHostnameVerification
            },
            config: config)
        client = GRPCClient(transport: transport, interceptors: [gate])
        dialing = gate
    }

    /// One endpoint of an external etcd.
    init(
        endpoint: EndpointURL, security: Transport.TransportSecurity, gate: EndpointGate
    ) throws {
        let transport = try Transport(
            target: endpoint.place.target, transportSecurity: security,
            config: Self.transportConfig(reconnectMaxMs: Limits.reconnectMaxMs * 5))
        client = GRPCClient(transport: transport, interceptors: [gate])
    }

    private static func transportConfig(reconnectMaxMs: Int) -> Transport.Config {
        .defaults { config in
            config.backoff.initial = .milliseconds(Limits.reconnectMinMs)
            config.backoff.max = .milliseconds(reconnectMaxMs)
            config.connection.maxIdleTime = nil
            // Callers wait for each response, so another 0.1 ms each way would dominate the
            // latency.
            config.connection.flushCoalescing = nil
            config.connection.keepalive = .init(
                time: .seconds(10), timeout: .seconds(3), allowWithoutCalls: true)
            config.channelDebuggingCallbacks.onCreateTCPConnection = answerPings
        }
    }

    var kv: Etcdserverpb_KV.Client<Transport> { .init(wrapping: client) }
    var watch: Etcdserverpb_Watch.Client<Transport> { .init(wrapping: client) }
    var lease: Etcdserverpb_Lease.Client<Transport> { .init(wrapping: client) }
    var cluster: Etcdserverpb_Cluster.Client<Transport> { .init(wrapping: client) }
    var maintenance: Etcdserverpb_Maintenance.Client<Transport> { .init(wrapping: client) }

    /// Options for a unary call.
    static var options: CallOptions {
        LocalClient.options(timeout: .milliseconds(Limits.etcdCallMs), wait: false)
    }

    /// For a stream that lives as long as its caller.
    static var streamOptions: CallOptions {
        var options = options
        options.timeout = nil
        return options
    }

    func run() async throws {
        try await withTaskCancellationOrGracefulShutdownHandler {
            try await onEventLoop { try await client.runConnections() }
        } onCancelOrGracefulShutdown: {
            client.beginGracefulShutdown()
            dialing?.set(isOpen: true)
        }
    }
}

extension EtcdConnection: StoreRoute {
    func calling<Value: Sendable>(
        _ body: @escaping @Sendable () async throws -> Value
    ) async throws -> Value {
        do { return try await body() } catch {
            throw CallFailure.named(error, "gd2-etcd on the node that handled the request")
        }
    }

    func following<Value: Sendable>(
        _ body: @escaping @Sendable () async throws -> Value
    ) async throws -> Value { try await body() }
}

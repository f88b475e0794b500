import EventLoops
import GRPCCore
import GRPCNIOTransportHTTP2Posix
import LocalGRPC
import Logging
import NIOCore
import ServiceLifecycle

/// The gRPC server on TCP port 24008.
struct NodeServer: Service {
    private let server: GRPCServer<HTTP2ServerTransport.Posix>
    private let listener: Listener

    /// Takes ownership of `descriptor`, a bound and listening TCP socket.
    init(
        listening descriptor: Int32, security: HTTP2ServerTransport.Posix.TransportSecurity,
        bounds: ConnectionBounds, interceptor: NodeCallerInterceptor,
        services: [any RegistrableRPCService], log: Logger
    ) {
        let listener = Listener(log: log)
        self.listener = listener
        let transport = HTTP2ServerTransport.Posix(
            listeningSocketDescriptor: Int(descriptor), transportSecurity: security,
            config: .defaults { config in
                // Coalescing only adds latency, because a response is already a single write.
                config.connection.flushCoalescing = nil
                // Beyond the default of 100, a node's check-ins would queue behind its other calls.
                config.http2.maxConcurrentStreams = Limits.nodeStreamsMax
                config.rpc.maxRequestPayloadSize = LocalGRPC.Limits.messageBytes
                config.connection.keepalive.clientBehavior = .init(
                    minPingIntervalWithoutCalls: .seconds(1), allowWithoutCalls: true)
                config.connection.keepalive.time = .seconds(40)
                config.connection.keepalive.timeout = .seconds(30)
                config.channelDebuggingCallbacks.onBindTCPListener = { channel in
                    channel.setOption(.maxMessagesPerRead, value: Limits.acceptsAtOnce)
                        .flatMap { listener.install(on: channel) }
                }
                config.channelDebuggingCallbacks.onAcceptTCPConnection = { channel in
                    // NIO sets this only on the listener, and a connection that is already queued
                    // does not inherit it. Each of its responses would wait 40 ms for an ACK.
                    channel.setOption(.tcpOption(.tcp_nodelay), value: 1)
                        .flatMap { answerPings(on: channel, asServerOf: listener.calls) }
                        .flatMap { bounds.install(on: channel) }
                        .flatMap { listener.track(channel) }
                }
            })
        server = GRPCServer(
            transport: transport, services: services,
            interceptors: [
                interceptor, OffLoopInterceptor([Gd2_Node_V1_Node.descriptor]), TraceInterceptor(),
                ErrorInterceptor(),
            ])
    }

    func run() async throws {
        await withTaskGroup(of: Void.self) { group in
            group.addTask { try? await onEventLoop { try await server.serve() } }
            group.addTask {
                guard (try? await gracefulShutdown()) != nil else { return }
                await listener.stopAccepting()
                await listener.closeConnections()
            }
            await group.next()
            group.cancelAll()
        }
    }
}

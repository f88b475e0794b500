import EventLoops
public import GRPCCore
import GRPCNIOTransportHTTP2Posix
public import Logging
import NIOCore
import NIOPosix
public import ServiceLifecycle

/// A gRPC server on a Unix socket. Its services receive each caller's credentials from the kernel.
public struct LocalServer: Service {
    private let server: GRPCServer<HTTP2ServerTransport.Posix>
    private let listener: Listener

    /// Takes ownership of `descriptor`, a bound and listening stream socket. A caller that is not
    /// in `callers` is rejected before its message is read, and before `interceptors` run. Calls
    /// run on the event loop unless one of the interceptors is an ``OffLoopInterceptor``.
    public init(
        listening descriptor: Int32, callers: CallerTable,
        interceptors: [any ServerInterceptor] = [], services: [any RegistrableRPCService],
        log: Logger
    ) {
        let listener = Listener(log: log)
        self.listener = listener
        let transport = HTTP2ServerTransport.Posix(
            listeningSocketDescriptor: Int(descriptor), transportSecurity: .plaintext,
            config: .defaults { config in
                // As in LocalClient: a response is already a single write.
                config.connection.flushCoalescing = nil
                config.rpc.maxRequestPayloadSize = Limits.messageBytes
                config.http2.maxConcurrentStreams = Limits.streamsPerConnection
                config.channelDebuggingCallbacks.onBindTCPListener = listener.install
                config.channelDebuggingCallbacks.onAcceptTCPConnection = { channel in
                    PingShield.install(on: channel, asServerOf: listener.calls)
                        .flatMap { CredentialsHolder.install(on: channel) }
                        .flatMap { listener.track(channel) }
                }
                config.channelDebuggingCallbacks.onAcceptHTTP2Stream = CredentialsHeader.install
            })
        server = GRPCServer(
            transport: transport, services: services,
            interceptors: [CallerInterceptor(callers: callers)] + interceptors
                + [TraceInterceptor(), ErrorInterceptor()])
    }

    /// Serves until shutdown, and then cancels running calls, because a watch would otherwise last
    /// as long as its caller.
    public func run() async throws {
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

private struct CallerInterceptor: ServerInterceptor {
    let callers: CallerTable

    @concurrent func intercept<Input: Sendable, Output: Sendable>(
        request: StreamingServerRequest<Input>, context: ServerContext,
        next:
            @concurrent @Sendable (StreamingServerRequest<Input>, ServerContext) async throws ->
            StreamingServerResponse<Output>
    ) async throws -> StreamingServerResponse<Output> {
        let header = request.metadata[stringValues: CredentialsHeader.name].first { _ in true }
        guard let credentials = header.flatMap(PeerCredentials.init(header:)) else {
            throw RPCError(code: .unauthenticated, message: "cannot identify the calling user")
        }
        let programs = callers.programs(of: credentials)
        guard !programs.isEmpty else {
            throw RPCError(
                code: .permissionDenied,
                message: "permission denied for uid \(credentials.uid); "
                    + "run as root or add the user to `callers` in the daemon's configuration file")
        }
        var context = context
        context.transportSpecific = LocalCaller(
            credentials: credentials, programs: programs,
            build: request.metadata[stringValues: BuildHeader.name].first { _ in true })
        return try await next(request, context)
    }
}

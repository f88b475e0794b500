import EventLoops
public import GRPCCore
public import GRPCNIOTransportHTTP2Posix
import NIOCore
public import ServiceLifecycle

/// A connection to a program's Unix socket. It reconnects automatically while ``run()`` is running.
public struct LocalClient: Service {
    public let client: GRPCClient<HTTP2ClientTransport.Posix>

    /// `build` identifies the caller's build in each call. Pass nil if the server does not use it.
    public init(path: String, build: String? = nil) throws {
        let transport = try HTTP2ClientTransport.Posix(
            target: .unixDomainSocket(path: path, authority: "localhost"),
            transportSecurity: .plaintext,
            config: .defaults { config in
                config.backoff.initial = .milliseconds(Limits.reconnectMinMs)
                config.backoff.max = .milliseconds(Limits.reconnectMaxMs)
                config.backoff.multiplier = 1.6
                config.connection.maxIdleTime = nil
                // Calls are latency-bound: coalescing adds 0.1 ms each way, which would dominate.
                config.connection.flushCoalescing = nil
                config.channelDebuggingCallbacks.onCreateTCPConnection = { channel in
                    PingShield.install(on: channel, asServerOf: nil)
                }
            })
        let interceptors: [any ClientInterceptor] =
            build.map { [BuildInterceptor(build: $0)] } ?? []
        client = GRPCClient(transport: transport, interceptors: interceptors + [TraceInterceptor()])
    }

    /// Maintains the connection until cancellation or graceful shutdown.
    public func run() async throws {
        await cancelWhenGracefulShutdown {
            try? await withTaskCancellationHandler {
                try await onEventLoop { try await client.runConnections() }
            } onCancel: {
                client.beginGracefulShutdown()
            }
        }
    }

    /// Returns the options for a call that fails after `timeout`. With `wait`, the call waits for a
    /// restarting server until the timeout. Otherwise it fails immediately if no server is
    /// listening.
    public static func options(timeout: Duration, wait: Bool) -> CallOptions {
        var options = CallOptions.defaults
        options.timeout = timeout
        options.waitForReady = wait
        options.maxResponseMessageBytes = Limits.messageBytes
        options.maxRequestMessageBytes = Limits.messageBytes
        return options
    }
}

/// The request header that identifies the caller's build.
enum BuildHeader {
    static let name = "gd2-build"
}

private struct BuildInterceptor: ClientInterceptor {
    let build: String

    @concurrent func intercept<Input: Sendable, Output: Sendable>(
        request: StreamingClientRequest<Input>, context: ClientContext,
        next:
            @concurrent (StreamingClientRequest<Input>, ClientContext) async throws ->
            StreamingClientResponse<Output>
    ) async throws -> StreamingClientResponse<Output> {
        var request = request
        request.metadata.replaceOrAddString(build, forKey: BuildHeader.name)
        return try await next(request, context)
    }
}

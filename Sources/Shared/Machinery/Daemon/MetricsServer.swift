import EventLoops
import Logging
import NIOCore
import NIOHTTP1
import NIOPosix
import ServiceLifecycle

/// Serves `GET /metrics` and `GET /statedump` on a Unix socket.
struct MetricsServer: Service {
    let descriptor: Int32
    let registry: PrometheusRegistry
    let log: Logger
    var dump: @Sendable () async -> String = { "" }

    func run() async throws {
        let (registry, dump) = (registry, dump)
        let server = try await ServerBootstrap(group: .singletonMultiThreadedEventLoopGroup)
            .serverChannelInitializer(Listener(log: log).install)
            .childChannelInitializer { channel in
                channel.eventLoop.makeCompletedFuture {
                    let pipeline = channel.pipeline.syncOperations
                    try pipeline.configureHTTPServerPipeline(withErrorHandling: true)
                    try pipeline.addHandler(
                        IdleStateHandler(allTimeout: .seconds(Limits.metricsIdleSeconds)))
                    try pipeline.addHandler(MetricsHandler(registry: registry, dump: dump))
                }
            }
            .withBoundSocket(descriptor).get()
        await withTaskCancellationOrGracefulShutdownHandler {
            try? await server.closeFuture.get()
        } onCancelOrGracefulShutdown: {
            server.close(promise: nil)
        }
    }
}

private final class MetricsHandler: ChannelInboundHandler {
    typealias InboundIn = HTTPServerRequestPart
    typealias OutboundOut = HTTPServerResponsePart
    private let registry: PrometheusRegistry
    private let dump: @Sendable () async -> String
    private var path = ""

    init(registry: PrometheusRegistry, dump: @escaping @Sendable () async -> String) {
        self.registry = registry
        self.dump = dump
    }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        switch Self.unwrapInboundIn(data) {
        case .head(let head): path = head.uri
        case .body: break
        case .end: answer(context)
        }
    }

    func userInboundEventTriggered(context: ChannelHandlerContext, event: Any) {
        if event is IdleStateHandler.IdleStateEvent { context.close(promise: nil) }
    }

    private func answer(_ context: ChannelHandlerContext) {
        switch path {
        case "/metrics": send(registry.text(), .ok, context)
        case "/statedump":
            context.eventLoop.makeFutureWithTask { [dump] in await dump() }.assumeIsolated()
                .whenSuccess { self.send($0, .ok, context) }
        default: send("not found; use /metrics or /statedump\n", .notFound, context)
        }
    }

    private func send(
        _ body: String, _ status: HTTPResponseStatus, _ context: ChannelHandlerContext
    ) {
        let headers: HTTPHeaders = [
            "content-type": "text/plain; version=0.0.4", "content-length": "\(body.utf8.count)",
        ]
        let head = HTTPResponseHead(
            version: .http1_1, status: status, headers: headers)
        context.write(Self.wrapOutboundOut(.head(head)), promise: nil)
        context.write(
            Self.wrapOutboundOut(.body(.byteBuffer(ByteBuffer(string: body)))), promise: nil)
        context.writeAndFlush(Self.wrapOutboundOut(.end(nil)), promise: nil)
    }
}

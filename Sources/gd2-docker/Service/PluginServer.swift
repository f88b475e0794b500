import EventLoops
import FoundationEssentials
import GlusterModel
import Logging
import NIOCore
import NIOHTTP1
import NIOPosix
import ServiceLifecycle

/// Serves the plugin protocol on a Unix socket, which only root can access.
struct PluginServer: Service {
    let descriptor: Int32
    let plugin: PluginProtocol
    let log: Logger

    private typealias Connection = NIOAsyncChannel<NIOHTTPServerRequestFull, HTTPServerResponsePart>

    /// Cancels running calls at shutdown, because each is safe to interrupt.
    func run() async throws {
        let server = try await ServerBootstrap(group: .singletonMultiThreadedEventLoopGroup)
            .serverChannelInitializer(Listener(log: log).install)
            .bind(descriptor) { channel in
                channel.eventLoop.makeCompletedFuture {
                    let pipeline = channel.pipeline.syncOperations
                    try pipeline.configureHTTPServerPipeline(withErrorHandling: true)
                    try pipeline.addHandler(
                        NIOHTTPServerRequestAggregator(maxContentLength: Limits.requestBytes))
                    return try Connection(wrappingChannelSynchronously: channel)
                }
            }
        do {
            try await cancelWhenGracefulShutdown {
                try await withThrowingDiscardingTaskGroup { group in
                    try await server.executeThenClose { connections in
                        for try await connection in connections {
                            group.addTask { try? await serve(connection) }
                        }
                    }
                }
            }
        } catch is CancellationError {}
    }

    /// Closes the connection after one request. Go's client does not repeat a POST that it sent on
    /// an idle connection which the plugin was closing.
    private func serve(_ connection: Connection) async throws {
        try await connection.executeThenClose { requests, _ in
            var requests = requests.makeAsyncIterator()
            guard let request = try await requests.next() else { return }
            let response = await plugin.respond(
                to: request.head.uri, body: request.body.map { Array($0.readableBytesView) } ?? [])
            let body = ByteBuffer(bytes: try JSONEncoder().encode(JSONValue.object(response.body)))
            let head = HTTPResponseHead(
                version: .http1_1, status: HTTPResponseStatus(statusCode: response.status),
                headers: [
                    "content-type": "application/vnd.docker.plugins.v1.2+json",
                    "content-length": "\(body.readableBytes)", "connection": "close",
                ])
            let channel = connection.channel
            channel.write(HTTPServerResponsePart.head(head), promise: nil)
            channel.write(HTTPServerResponsePart.body(.byteBuffer(body)), promise: nil)
            do { try await channel.writeAndFlush(HTTPServerResponsePart.end(nil)) } catch {
                await response.undo?()
            }
        }
    }
}

import EventLoops
import Formats
import GlusterRPC
import Logging
import NIOCore
import NIOPosix
import ServiceLifecycle
import Synchronization

/// Serves SunRPC. Calls that need not wait are handled immediately, and a connection's other calls
/// are handled in order. Responses may therefore arrive out of order, and callers match them by
/// xid.
struct RPCServer: Sendable {
    /// A connection whose handler is in place.
    private struct Served: Sendable {
        let channel: any Channel
        let handler: NIOLoopBound<RecordHandler>
        let calls: CallHandler
        let later: AsyncStream<CallHandler.Later>
    }

    /// Half of the cores, up to 4. Callers run on this node too, and a call finishes sooner when
    /// each side has its own core (docs/architecture.md).
    private static let loops = MultiThreadedEventLoopGroup(
        numberOfThreads: max(1, min(4, System.coreCount / 2)))

    private let dispatcher: RPCDispatcher
    private let log: Logger
    private let didClose: @Sendable (RPCConnection) -> Void

    /// `didClose` is called for every connection that closes.
    init(
        dispatcher: RPCDispatcher, log: Logger,
        didClose: @escaping @Sendable (RPCConnection) -> Void
    ) {
        self.dispatcher = dispatcher
        self.log = log
        self.didClose = didClose
    }

    /// Takes ownership of a connected socket and serves it until it closes or the task is
    /// cancelled.
    func serve(descriptor: Int32, peer: RPCPeer) async {
        do {
            let served = try await ClientBootstrap(group: Self.loops)
                .channelOption(.allowRemoteHalfClosure, value: false)
                .withConnectedSocket(descriptor) { channel in
                    channel.eventLoop.makeCompletedFuture { try install(on: channel, peer) }
                }
            await serve(served)
        } catch {
            log.debug("connection closed", metadata: ["peer": "\(peer)", "error": "\(error)"])
        }
    }

    /// Takes ownership of a listening Unix socket and serves its connections until shutdown.
    func serveUnix(listening descriptor: Int32) async throws {
        let listener = Listener(log: log)
        let server = try await ServerBootstrap(group: Self.loops)
            .serverChannelInitializer(listener.install)
            .bind(descriptor) { channel in
                UnixCredentials.ask(channel).flatMapThrowing { peer in
                    try install(on: channel, peer)
                }
            }
        let listening = server.channel
        try await withThrowingDiscardingTaskGroup { group in
            group.addTask {
                try await gracefulShutdown()
                await listener.stopAccepting()
                try await listening.close()
            }
            try await server.executeThenClose { connections in
                for try await served in connections {
                    group.addTask { await serve(served) }
                }
            }
            group.cancelAll()
        }
    }

    private func install(on channel: any Channel, _ peer: RPCPeer) throws -> Served {
        let calls = CallHandler(
            connection: RPCConnection(peer: peer, channel: channel), dispatcher: dispatcher,
            log: log)
        let (later, giver) = AsyncStream.makeStream(of: CallHandler.Later.self)
        let handler = RecordHandler(calls: calls, later: giver, log: log, didClose: didClose)
        try channel.pipeline.syncOperations.addHandler(handler)
        return Served(
            channel: channel, handler: NIOLoopBound(handler, eventLoop: channel.eventLoop),
            calls: calls, later: later)
    }

    /// Handles deferred calls until the connection closes or the task is cancelled.
    private func serve(_ served: Served) async {
        let (channel, handler) = (served.channel, served.handler)
        await withTaskCancellationHandler {
            await onEventLoop(of: channel.eventLoop) {
                for await call in served.later {
                    if let answer = await served.calls.answer(call) {
                        var buffer = ByteBuffer()
                        buffer.write(answer, xid: call.xid)
                        // Completes once earlier responses are read. Fails if the connection
                        // closes.
                        try? await channel.writeAndFlush(buffer)
                    }
                    channel.eventLoop.execute { handler.value.answered(call, channel) }
                }
            }
        } onCancel: {
            channel.close(promise: nil)
        }
    }
}

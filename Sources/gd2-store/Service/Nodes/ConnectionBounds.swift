import Logging
import Membership
import Metrics
import NIOCore
import NIOSSL
import Synchronization

/// Limits connections to TCP port 24008, which anyone can open: the handshake time, the number of
/// pending handshakes, and the total number of connections.
final class ConnectionBounds: Sendable {
    private struct State {
        var table = ConnectionTable(
            handshakesMax: Limits.handshakesMax, totalMax: Limits.nodeConnectionsMax)
        var closers: [Int: NIOLoopBound<ConnectionCloser>] = [:]
        var refusals = RefusalCount()
    }

    private let state = Mutex(State())
    private let log: Logger
    private let peers: PeerDirectory
    private let handshakes = Counter(label: "gd2_store_handshakes_total")

    init(peers: PeerDirectory, log: Logger) {
        self.peers = peers
        self.log = log
    }

    /// Whether any open connection has completed its handshake.
    var hasClients: Bool { state.withLock { $0.table.hasClients } }

    /// Called from the initializer of a TLS channel. It must not fail, or the connection is
    /// dropped.
    func install(on channel: any Channel) -> EventLoopFuture<Void> {
        channel.eventLoop.makeCompletedFuture {
            let pipeline = channel.pipeline.syncOperations
            // A channel that is already closed has no TLS handler.
            guard let tls = try? pipeline.handler(type: NIOSSLServerHandler.self) else { return }
            handshakes.increment()
            // All nodes may connect at once, and an evicted node would only start again.
            let pendingMax = max(Limits.handshakesMax, peers.peers.count)
            let timeout = peers.pace.isCrowded ? Limits.dialHandshake : Limits.handshake
            let (number, eviction) = state.withLock { state in
                state.table.handshakesMax = pendingMax
                return state.table.accept()
            }
            let closer = ConnectionCloser(number: number, bounds: self)
            let bound = NIOLoopBound(closer, eventLoop: channel.eventLoop)
            state.withLock { $0.closers[number] = bound }
            do {
                try pipeline.addHandler(closer, position: .first)
                try pipeline.addHandler(
                    HandshakeObserver(number: number, bounds: self), position: .after(tls))
            } catch {
                end(number)
            }
            if let eviction { close(eviction.number, eviction.reason) }
            closer.deadline = channel.eventLoop.scheduleTask(in: TimeAmount(timeout)) {
                self.expire(number)
            }
        }
    }

    fileprivate func prove(_ number: Int) { state.withLock { $0.table.prove(number) } }

    fileprivate func end(_ number: Int) {
        state.withLock { state in
            state.table.end(number)
            state.closers[number] = nil
        }
    }

    private func expire(_ number: Int) {
        if state.withLock({ $0.table.expire(number) }) { close(number, .late) }
    }

    private func close(_ number: Int, _ reason: RefusalCount.Reason) {
        let now = ContinuousClock.now
        let (closer, counts) = state.withLock { state in
            (
                state.closers[number],
                state.refusals.note(reason, now: now, every: Limits.refusalLogEvery)
            )
        }
        // Defer even on the same event loop, because a channel must not close in its initializer.
        if let closer { closer.eventLoop.execute { closer.value.close() } }
        guard let counts else { return }
        var metadata: Logger.Metadata = [:]
        for (reason, count) in counts { metadata[reason.rawValue] = "\(count)" }
        log.warning("connections refused", metadata: metadata)
    }
}

/// Sits in front of the TLS handler, whose own close would wait for the remote side.
private final class ConnectionCloser: ChannelInboundHandler {
    typealias InboundIn = ByteBuffer
    private let number: Int
    private let bounds: ConnectionBounds
    private var context: ChannelHandlerContext?
    var deadline: Scheduled<Void>?

    init(number: Int, bounds: ConnectionBounds) {
        self.number = number
        self.bounds = bounds
    }

    func handlerAdded(context: ChannelHandlerContext) { self.context = context }

    /// Called for every connection when it closes.
    func handlerRemoved(context: ChannelHandlerContext) {
        self.context = nil
        deadline?.cancel()
        bounds.end(number)
    }

    func close() { context?.close(mode: .all, promise: nil) }
}

/// Sits behind the TLS handler, so it sees data only after the handshake has completed.
private final class HandshakeObserver: ChannelInboundHandler {
    typealias InboundIn = ByteBuffer
    private let number: Int
    private let bounds: ConnectionBounds
    private var isProven = false

    init(number: Int, bounds: ConnectionBounds) {
        self.number = number
        self.bounds = bounds
    }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        if !isProven {
            isProven = true
            bounds.prove(number)
        }
        context.fireChannelRead(data)
    }
}

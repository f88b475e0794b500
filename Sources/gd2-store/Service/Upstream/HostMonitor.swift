import EventLoops
import Glibc
public import NIOCore
import NIOSSL
import Synchronization

/// Reports when the host behind a client's connection fails, and when a new connection is ready.
///
/// It relies on TCP keepalive (tcp(7)). The kernel of a busy host still acknowledges the probes, so
/// a slow voter is not mistaken for a dead one, and the probes wake no process on either host.
public final class HostMonitor: Sendable {
    public enum Event: Hashable, Sendable {
        /// The host has stopped acknowledging packets. The connection stays open, so a false alarm
        /// costs no TLS handshake. Repeats until the host responds or the connection closes.
        case unreachable
        /// A new connection has completed its TLS handshake.
        case connected
    }

    private struct State {
        var channel: (any Channel)?
        var isProbing = false
        /// Incremented to end the running checks.
        var run = 0
    }

    private let timeout: Duration
    private let handshake: Duration
    private let report: @Sendable (Event) -> Void
    private let state = Mutex(State())

    /// `report` is called on an event loop.
    public convenience init(report: @escaping @Sendable (Event) -> Void) {
        self.init(timeout: Limits.hostTimeout, report: report)
    }

    init(
        timeout: Duration, handshake: Duration = Limits.dialHandshake,
        report: @escaping @Sendable (Event) -> Void
    ) {
        self.handshake = handshake
        self.timeout = timeout
        self.report = report
    }

    /// For the initializer of each of the client's channels.
    ///
    /// The channel closes if sent data stays unacknowledged. TCP doubles its retransmission
    /// interval, so the connection would stay unusable after a partition for as long again.
    public func install(on channel: any Channel) -> EventLoopFuture<Void> {
        let closeMs = Int(Limits.hostClose / .milliseconds(1))
        channel.setOption(Self.tcp(TCP_USER_TIMEOUT), value: closeMs).whenFailure { _ in }
        return observe(channel)
    }

    /// Like ``install(on:)``, but keeps the kernel's timeout.
    func observe(_ channel: any Channel) -> EventLoopFuture<Void> {
        channel.eventLoop.makeCompletedFuture {
            let pipeline = channel.pipeline.syncOperations
            // The kernel accepts connections for a frozen process, and grpc-swift waits for the
            // handshake forever, even after the client has shut down (Subchannel.swift).
            let deadline = channel.eventLoop.scheduleTask(in: TimeAmount(handshake)) {
                channel.close(promise: nil)
            }
            channel.closeFuture.whenComplete { _ in deadline.cancel() }
            let observer = FirstReadObserver { [self] channel in
                deadline.cancel()
                restart { $0.channel = channel }
                report(.connected)
            }
            if let tls = try? pipeline.handler(type: NIOSSLClientHandler.self) {
                try pipeline.addHandler(observer, position: .after(tls))
            } else {
                try pipeline.addHandler(observer, position: .first)
            }
        }
    }

    /// Starts or stops the probes, on this and later connections.
    public func setProbing(_ isProbing: Bool) {
        guard state.withLock({ $0.isProbing != isProbing }) else { return }
        restart { $0.isProbing = isProbing }
    }

    private func restart(after change: (inout State) -> Void) {
        let now = state.withLock { state in
            change(&state)
            state.run += 1
            return state
        }
        guard let channel = now.channel else { return }
        channel.eventLoop.execute { [self] in
            guard state.withLock({ $0.run }) == now.run else { return }
            // These calls fail only if the channel is closed.
            for name in [TCP_KEEPIDLE, TCP_KEEPINTVL] where now.isProbing {
                try? channel.syncOptions?.setOption(Self.tcp(name), value: Limits.hostProbeSeconds)
            }
            try? channel.syncOptions?.setOption(
                .socketOption(.so_keepalive), value: now.isProbing ? 1 : 0)
            guard now.isProbing else { return }
            // The host had nothing to acknowledge before the first probe.
            channel.eventLoop.scheduleTask(in: TimeAmount(timeout)) {
                self.check(channel, run: now.run)
            }
        }
    }

    /// Schedules itself for the earliest time at which the timeout can expire. Ends when the
    /// channel closes.
    private func check(_ channel: any Channel, run: Int) {
        guard state.withLock({ $0.run }) == run, channel.isActive else { return }
        (channel as? any SocketOptionProvider)?.getTCPInfo().whenSuccess { [self] info in
            let idleMs = min(info.tcpi_last_ack_recv, info.tcpi_last_data_recv)
            let left = timeout - .milliseconds(idleMs)
            if left <= .zero { report(.unreachable) }
            channel.eventLoop.scheduleTask(in: TimeAmount(left > .zero ? left : timeout)) {
                self.check(channel, run: run)
            }
        }
    }

    private static func tcp(_ name: Int32) -> ChannelOptions.Types.SocketOption {
        .tcpOption(NIOBSDSocket.Option(rawValue: name))
    }
}

/// Sits behind the TLS handler, so it sees data only after the server has accepted the handshake.
private final class FirstReadObserver: ChannelInboundHandler {
    typealias InboundIn = ByteBuffer
    private var body: ((any Channel) -> Void)?

    init(_ body: @escaping (any Channel) -> Void) { self.body = body }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        let (body, channel) = (body, context.channel)
        self.body = nil
        context.fireChannelRead(data)
        body?(channel)
    }
}

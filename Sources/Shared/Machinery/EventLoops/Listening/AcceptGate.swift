import Logging
import NIOCore

/// Controls when a listening channel accepts connections. It pauses while the process is out of
/// descriptors, and stops permanently once the gate is closed.
final class AcceptGate: ChannelInboundHandler {
    typealias InboundIn = any Channel
    private let log: Logger
    private var pausedUntil = NIODeadline.distantPast
    private var isClosed = false

    init(log: Logger) { self.log = log }

    /// Must be called on the channel's event loop.
    func close(_ channel: any Channel) -> EventLoopFuture<Void> {
        isClosed = true
        return channel.setOption(.autoRead, value: false)
    }

    func errorCaught(context: ChannelHandlerContext, error: any Error) {
        guard error is IOError else { return context.fireErrorCaught(error) }
        guard pausedUntil <= .now() else { return }
        pausedUntil = .now() + Limits.pause
        log.warning("failed to accept a connection", metadata: ["error": "\(error)"])
        let channel = context.channel
        channel.setOption(.autoRead, value: false).assumeIsolated().whenSuccess {
            channel.eventLoop.assumeIsolated().scheduleTask(in: Limits.pause) {
                guard !self.isClosed else { return }
                _ = channel.setOption(.autoRead, value: true)
            }
        }
    }
}

import Logging
import NIOCore

/// Controls when a listening channel accepts connections. It pauses while the process is out of
/// descriptors, and stops permanently once `calls` is closed.
final class AcceptGate: ChannelDuplexHandler {
    typealias InboundIn = any Channel
    typealias OutboundIn = Never
    private let calls: CallGate
    private let log: Logger
    private var pausedUntil = NIODeadline.distantPast

    init(calls: CallGate, log: Logger) {
        self.calls = calls
        self.log = log
    }

    /// Turning off `autoRead` is not enough: a server that had fallen behind asks for a read when
    /// it catches up (`NIOAsyncChannelHandler._produceMore`).
    func read(context: ChannelHandlerContext) {
        if !calls.isClosed { context.read() }
    }

    func errorCaught(context: ChannelHandlerContext, error: any Error) {
        guard error is IOError else { return context.fireErrorCaught(error) }
        guard pausedUntil <= .now() else { return }
        pausedUntil = .now() + Limits.pause
        log.warning("failed to accept a connection", metadata: ["error": "\(error)"])
        let channel = context.channel
        channel.setOption(.autoRead, value: false).assumeIsolated().whenSuccess {
            channel.eventLoop.assumeIsolated().scheduleTask(in: Limits.pause) {
                guard !self.calls.isClosed else { return }
                _ = channel.setOption(.autoRead, value: true)
            }
        }
    }
}

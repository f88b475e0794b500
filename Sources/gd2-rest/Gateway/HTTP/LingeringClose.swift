import NIOCore

/// Closes a connection that the client fails to close after the last response.
///
/// Hummingbird half-closes a connection and stops reading, for example after a malformed request or
/// an early response. Any data that the client sent afterwards stays in the socket buffer, ahead of
/// the EOF, so the connection would stay open until the idle timeout.
final class LingeringClose: ChannelDuplexHandler, RemovableChannelHandler {
    typealias InboundIn = NIOAny
    typealias OutboundIn = NIOAny

    private var end: Scheduled<Void>?

    func handlerAdded(context: ChannelHandlerContext) {
        // Without this handler, the response to a malformed request has no body.
        try? UnreadableRequest.install(in: context.pipeline)
        try? RequestRules.install(in: context.pipeline)
    }

    func close(context: ChannelHandlerContext, mode: CloseMode, promise: EventLoopPromise<Void>?) {
        guard mode == .output else { return context.close(mode: mode, promise: promise) }
        let sent = promise ?? context.eventLoop.makePromise()
        context.close(mode: mode, promise: sent)
        let channel = context.channel
        sent.futureResult.assumeIsolated().whenComplete { _ in
            guard channel.isActive, self.end == nil else { return }
            self.end = channel.eventLoop.assumeIsolated().scheduleTask(in: Limits.lingering) {
                channel.close(promise: nil)
            }
        }
    }

    func channelInactive(context: ChannelHandlerContext) {
        end?.cancel()
        context.fireChannelInactive()
    }
}

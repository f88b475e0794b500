import NIOCore
import NIOHTTP2

/// Discards the `NoSuchStream` errors that concern only one call. grpc-swift closes the connection
/// for each of them (`closeConnectionOnError`). NIOHTTP2Handler reports one in two harmless cases:
///
/// - A stream was reset while its HEADERS or WINDOW_UPDATE waited for a writable socket
///   (ControlFrameBuffer.swift).
/// - A call ended while it waited for a free stream (ConcurrentStreamBuffer.swift). Its request is
///   still sent, and the response has no receiver (HTTP2CommonInboundStreamMultiplexer.swift).
///
/// For a protocol violation, the handler sends GOAWAY first. That error is forwarded.
final class StaleStreamFilter: ChannelInboundHandler {
    typealias InboundIn = HTTP2Frame

    private let shield: ResetShield

    init(_ shield: ResetShield) { self.shield = shield }

    func errorCaught(context: ChannelHandlerContext, error: any Error) {
        guard let stale = error as? NIOHTTP2Errors.NoSuchStream, !shield.streams.hasSentGoAway
        else { return context.fireErrorCaught(error) }
        // NIOHTTP2Handler is in the middle of a frame.
        context.eventLoop.assumeIsolated().execute {
            guard context.channel.isActive, self.shield.streams.isOpen(UInt32(Int(stale.streamID)))
            else { return }
            let reset = HTTP2Frame(streamID: stale.streamID, payload: .rstStream(.cancel))
            context.channel.writeAndFlush(reset, promise: nil)
        }
    }
}

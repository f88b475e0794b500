public import NIOCore
import NIOHTTP2

/// Acknowledges a client's own keepalive PINGs locally while the server is sending data. grpc-swift
/// pings at a fixed interval even then (ClientConnectionHandler.swift), and each PING wakes both
/// nodes.
final class KeepaliveSuppressor: ChannelDuplexHandler {
    typealias InboundIn = HTTP2Frame
    typealias InboundOut = HTTP2Frame
    typealias OutboundIn = HTTP2Frame
    typealias OutboundOut = HTTP2Frame

    /// Nodes send a heartbeat every second.
    private static let recent = TimeAmount.milliseconds(1_200)

    private var lastSeen: NIODeadline?

    func channelReadComplete(context: ChannelHandlerContext) {
        lastSeen = context.eventLoop.now
        context.fireChannelReadComplete()
    }

    func write(context: ChannelHandlerContext, data: NIOAny, promise: EventLoopPromise<Void>?) {
        guard case .ping(let payload, ack: false) = Self.unwrapOutboundIn(data).payload,
            let lastSeen, context.eventLoop.now - lastSeen < Self.recent
        else { return context.write(data, promise: promise) }
        promise?.succeed()
        // The sender starts its timeout after this call.
        context.eventLoop.assumeIsolated().execute {
            let answer = HTTP2Frame(streamID: .rootStream, payload: .ping(payload, ack: true))
            context.fireChannelRead(Self.wrapInboundOut(answer))
            context.fireChannelReadComplete()
        }
    }
}

/// Like ``answerPings(on:)``, but also suppresses PINGs unless the connection is idle.
@Sendable
public func sparePings(on channel: any Channel) -> EventLoopFuture<Void> {
    answerPings(on: channel).flatMapThrowing {
        let http2 = try channel.pipeline.syncOperations.handler(type: NIOHTTP2Handler.self)
        try channel.pipeline.syncOperations.addHandler(
            KeepaliveSuppressor(), position: .after(http2))
    }
}

import NIOCore
import NIOHTTP1

/// Implements HTTP/1 rules that Hummingbird omits. A connection closes at the client's request or
/// after an early response, `Expect: 100-continue` is honoured, and a response to HEAD has no body.
final class RequestRules: ChannelDuplexHandler, RemovableChannelHandler {
    typealias InboundIn = HTTPServerRequestPart
    typealias InboundOut = HTTPServerRequestPart
    typealias OutboundIn = HTTPServerResponsePart
    typealias OutboundOut = HTTPServerResponsePart

    private var sequence = RequestSequence()
    private var droppedBytes = 0

    /// Installs the handler after the decoder, where requests and responses are HTTP/1 parts.
    static func install(in pipeline: ChannelPipeline) throws {
        let operations = pipeline.syncOperations
        let decoder = try operations.handler(type: ByteToMessageHandler<HTTPRequestDecoder>.self)
        try operations.addHandler(RequestRules(), position: .after(decoder))
    }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        guard !sequence.isOver else { return drop(context, data) }
        switch Self.unwrapInboundIn(data) {
        case .head(var head):
            let keepsAlive = head.isKeepAlive
            guard sequence.begin(isHead: head.method == .HEAD, keepsAlive: keepsAlive) else {
                return
            }
            // Hummingbird checks for this exact value, and ignores HTTP/1.0's default.
            if !keepsAlive { head.headers.replaceOrAdd(name: "connection", value: "close") }
            if sequence.isAlone, Self.waits(head) {
                let interim = HTTPResponseHead(version: .http1_1, status: .continue)
                context.writeAndFlush(Self.wrapOutboundOut(.head(interim)), promise: nil)
            }
            context.fireChannelRead(Self.wrapInboundOut(.head(head)))
        case .body: context.fireChannelRead(data)
        case .end:
            sequence.end()
            context.fireChannelRead(data)
        }
    }

    func channelReadComplete(context: ChannelHandlerContext) {
        context.fireChannelReadComplete()
        readOn(context)
    }

    func write(context: ChannelHandlerContext, data: NIOAny, promise: EventLoopPromise<Void>?) {
        switch Self.unwrapOutboundIn(data) {
        case .head(var head):
            if sequence.answer() {
                head.headers.replaceOrAdd(name: "connection", value: "close")
            }
            context.write(Self.wrapOutboundOut(.head(head)), promise: promise)
        case .body:
            guard !sequence.answersHead else {
                promise?.succeed(())
                return
            }
            context.write(data, promise: promise)
        case .end:
            let rest = sequence.answered()
            context.write(data, promise: promise)
            if case .end(let isWhole) = rest { endInput(context, isWhole: isWhole) }
        }
    }

    /// Whether the request expects 100 Continue (RFC 9110, section 10.1.1) for a body within the
    /// limit.
    private static func waits(_ head: HTTPRequestHead) -> Bool {
        guard head.version == .http1_1,
            head.headers[canonicalForm: "expect"].contains(where: {
                $0.lowercased() == "100-continue"
            })
        else { return false }
        let length = head.headers.first(name: "content-length").flatMap { Int($0) }
        return length.map { $0 <= Limits.bodyBytes } ?? true
    }

    /// Signals the end of input to Hummingbird, which then half-closes the connection.
    /// ``LingeringClose`` closes it fully, even if part of the request is unread.
    private func endInput(_ context: ChannelHandlerContext, isWhole: Bool) {
        // Defer this until Hummingbird's write has returned.
        context.eventLoop.assumeIsolated().execute {
            if !isWhole { context.fireChannelRead(Self.wrapInboundOut(.end(nil))) }
            context.fireChannelReadComplete()
            context.fireUserInboundEventTriggered(ChannelEvent.inputClosed)
            self.readOn(context)
        }
    }

    /// Keeps reading after Hummingbird has stopped, because the client's EOF follows its remaining
    /// data.
    private func readOn(_ context: ChannelHandlerContext) {
        guard sequence.isOver, sequence.isAnswered, droppedBytes < Limits.droppedBytes else {
            return
        }
        context.read()
    }

    private func drop(_ context: ChannelHandlerContext, _ data: NIOAny) {
        switch Self.unwrapInboundIn(data) {
        case .body(let part): droppedBytes += part.readableBytes
        case .head, .end: droppedBytes += Limits.droppedPartBytes
        }
        // Hummingbird keeps reading until the last response, and dropped data applies no
        // backpressure.
        if droppedBytes >= Limits.droppedBytes, !sequence.isAnswered {
            context.close(promise: nil)
        }
    }
}

import GD2Error
import NIOCore
import NIOHTTP1
import RESTAPI
import RESTControl

/// Adds an error body to the empty 400 response that Hummingbird sends for a request that is too
/// long or is not HTTP.
final class UnreadableRequest: ChannelOutboundHandler, RemovableChannelHandler {
    typealias OutboundIn = HTTPServerResponsePart
    typealias OutboundOut = HTTPServerResponsePart

    /// Installs the handler where responses are still ``HTTPServerResponsePart`` values.
    static func install(in pipeline: ChannelPipeline) throws {
        let operations = pipeline.syncOperations
        let encoder = try operations.handler(type: HTTPResponseEncoder.self)
        try operations.addHandler(UnreadableRequest(), position: .after(encoder))
    }

    func write(context: ChannelHandlerContext, data: NIOAny, promise: EventLoopPromise<Void>?) {
        // gd2's own responses have a body and a content type.
        guard case .head(var head) = Self.unwrapOutboundIn(data), head.status == .badRequest,
            head.headers["content-type"].isEmpty,
            let body = try? ByteBuffer(json: ErrorResponse(Self.reason))
        else { return context.write(data, promise: promise) }
        head.headers.replaceOrAdd(name: "content-type", value: "application/json; charset=UTF-8")
        head.headers.replaceOrAdd(name: "content-length", value: "\(body.readableBytes)")
        context.write(Self.wrapOutboundOut(.head(head)), promise: promise)
        context.write(Self.wrapOutboundOut(.body(.byteBuffer(body))), promise: nil)
    }

    private static let reason = GD2Error(
        .invalid,
        "cannot parse the request: it is not valid HTTP/1.1, or its path and headers exceed 80 KiB")
}

import NIOCore

/// Decrypts inbound and encrypts outbound data, and detects the protocol from the first plaintext.
final class TLSHandler: ChannelDuplexHandler {
    typealias InboundIn = ByteBuffer
    typealias InboundOut = ByteBuffer
    typealias OutboundIn = ByteBuffer
    typealias OutboundOut = ByteBuffer

    struct Opening: Sendable, Equatable {
        var kind: FirstBytes
        /// The serial number of the client's certificate, if it sent one.
        var serial: String?
    }

    private let session: TLSSession
    private var opening: EventLoopPromise<Opening>?
    /// The plaintext received before the protocol is known.
    private var first = ByteBuffer()

    /// `opening` fails with the cause if the connection closes before the protocol is known.
    init(_ session: TLSSession, opening: EventLoopPromise<Opening>) {
        self.session = session
        self.opening = opening
    }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        do throws(TLSSession.Fault) {
            let plain = try session.receive(Self.unwrapInboundIn(data))
            flush(context, nil)
            pass(plain, context)
            if session.isEnded { context.close(promise: nil) }
        } catch {
            // Send the TLS alert that describes the error.
            flush(context, nil)
            finish(.failure(error))
            context.close(promise: nil)
        }
    }

    private func pass(_ plain: ByteBuffer, _ context: ChannelHandlerContext) {
        guard plain.readableBytes > 0 else { return }
        guard opening != nil else {
            context.fireChannelRead(Self.wrapInboundOut(plain))
            return
        }
        first.writeImmutableBuffer(plain)
        guard let kind = FirstBytes(first.readableBytesView) else { return }
        context.fireChannelRead(Self.wrapInboundOut(first))
        first = ByteBuffer()
        finish(.success(Opening(kind: kind, serial: session.serial)))
    }

    private func finish(_ result: Result<Opening, any Error>) {
        opening?.completeWith(result)
        opening = nil
    }

    func channelInactive(context: ChannelHandlerContext) {
        finish(.failure(ChannelError.eof))
        context.fireChannelInactive()
    }

    func write(context: ChannelHandlerContext, data: NIOAny, promise: EventLoopPromise<Void>?) {
        do throws(TLSSession.Fault) {
            try session.send(Self.unwrapOutboundIn(data))
            context.write(Self.wrapOutboundOut(session.takeOutput()), promise: promise)
        } catch {
            promise?.fail(error)
            context.close(promise: nil)
        }
    }

    private func flush(_ context: ChannelHandlerContext, _ promise: EventLoopPromise<Void>?) {
        context.writeAndFlush(Self.wrapOutboundOut(session.takeOutput()), promise: promise)
    }

    /// Flushes pending writes first, unless the peer is not reading.
    func close(
        context: ChannelHandlerContext, mode: CloseMode, promise: EventLoopPromise<Void>?
    ) {
        session.end()
        let sent = context.eventLoop.makePromise(of: Void.self)
        flush(context, sent)
        let late = context.eventLoop.assumeIsolated().scheduleTask(in: Limits.tlsClose) {
            context.close(promise: nil)
        }
        sent.futureResult.assumeIsolated().whenComplete { _ in
            late.cancel()
            context.close(promise: promise)
        }
    }
}

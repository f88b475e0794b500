import NIOCore
import NIOHTTP2

/// Keeps a connection open when many of its calls time out, are cancelled or are rejected.
///
/// Such a call ends with RST_STREAM. NIOHTTP2Handler (swift-nio-http2 1.46) closes the connection
/// in two cases, and grpc-swift has no setting for either (NIOChannelPipeline+GRPC.swift):
///
/// - It receives more than 200 resets in 30 s, or in 10 s on a client (DOSHeuristics.swift). Its
///   own resets don't count. So beyond a budget, the shield has the handler reset the stream, and
///   discards both frames. The shield also discards resets of closed streams.
/// - It receives HEADERS or DATA for a stream that it has reset, other than the last few dozen
///   (`streamMissing` in ConnectionStreamsState.swift). The shield gives such a frame the ID of the
///   stream that was reset last. The handler then updates its HPACK table and the connection's
///   flow-control window, and ignores the frame.
///
/// ``StaleStreamFilter`` covers the remaining cases.
final class ResetShield: ChannelDuplexHandler {
    typealias InboundIn = ByteBuffer
    typealias InboundOut = ByteBuffer
    typealias OutboundIn = IOData
    typealias OutboundOut = IOData

    /// "PRI ", the start of the client's preface.
    private static let prefaceStart: UInt32 = 0x5052_4920

    private(set) var streams: StreamTable
    /// Input that has not been forwarded. Frames are forwarded whole, because `lastReset` could be
    /// outdated when the rest of a frame arrives.
    private var held = ByteBuffer()
    /// The number of bytes from the start of `held` that need no further inspection.
    private var readyBytes: Int
    /// The number of bytes left in the frame that is being written.
    private var writingBytes = 0
    /// The streams that the peer has reset and NIOHTTP2Handler has yet to. The handler queues its
    /// resets while the socket is not writable (ControlFrameBuffer.swift).
    private var resetting: Set<UInt32> = []
    private var isPaused = false
    private var window = (end: NIODeadline.distantPast, forwarded: 0, abandoned: 0)

    init(isServer: Bool) {
        streams = StreamTable(local: isServer ? .server : .client)
        readyBytes = isServer ? PingShield.prefaceBytes : 0
    }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        let input = Self.unwrapInboundIn(data)
        if held.readableBytes == 0 { held = input } else { held.writeImmutableBuffer(input) }
        if !isPaused { drain(context) }
        if held.readableBytes > Limits.heldInputBytes {
            held = ByteBuffer()
            context.close(promise: nil)
        }
    }

    /// NIOHTTP2Handler starts a new write for each frame (`encodeAndWriteFrame`).
    func write(context: ChannelHandlerContext, data: NIOAny, promise: EventLoopPromise<Void>?) {
        let output = Self.unwrapOutboundIn(data)
        if writingBytes == 0, case .byteBuffer(let bytes) = output,
            bytes.getInteger(at: bytes.readerIndex) != Self.prefaceStart,
            let frame = FrameHeader(in: bytes)
        {
            streams.sent(frame)
            // A reset must not be answered with a reset (RFC 9113 5.4.2).
            if frame.kind == .reset, resetting.remove(frame.stream) != nil {
                promise?.succeed()
                if isPaused, resetting.isEmpty { resume(context) }
                return
            }
            writingBytes = frame.frameBytes
        }
        writingBytes = max(0, writingBytes - output.readableBytes)
        context.write(data, promise: promise)
    }

    private func resume(_ context: ChannelHandlerContext) {
        context.eventLoop.assumeIsolated().execute {
            guard context.channel.isActive else { return }
            self.isPaused = false
            self.drain(context)
            context.fireChannelReadComplete()
        }
    }

    private func drain(_ context: ChannelHandlerContext) {
        while let frame = FrameHeader(in: held, offset: readyBytes), let end = endOfNextFrames() {
            let startsCall = frame.kind == .headers && streams.local == .server
            if startsCall, !resetting.isEmpty {
                // The streams in `resetting` still count towards the limit on concurrent streams.
                isPaused = true
                break
            }
            if frame.kind == .reset, frame.payloadBytes == 4 {
                guard readyBytes == 0 else {
                    forward(context)
                    continue
                }
                if absorb(frame, context) { continue }
            }
            if frame.kind == .data || frame.kind == .headers, !startsCall,
                let target = streams.lastReset, streams.isClosed(frame.stream)
            {
                redirect(frame.stream, to: target, until: end)
            }
            streams.received(frame)
            readyBytes = end
        }
        forward(context)
        if held.readerIndex > 0 {
            held =
                held.readableBytes == 0 ? ByteBuffer() : ByteBuffer(bytes: held.readableBytesView)
        }
    }

    /// Returns the offset after the next frame and its CONTINUATION frames, or nil if they are
    /// incomplete. Doesn't wait for input that NIOHTTP2Handler rejects for its size.
    private func endOfNextFrames() -> Int? {
        var (end, count) = (readyBytes, 0)
        while let frame = FrameHeader(in: held, offset: end) {
            end += frame.frameBytes
            count += 1
            if frame.payloadBytes > Limits.framePayloadBytes || count > Limits.headerBlockFrames {
                return end
            }
            if !frame.isContinued { return end <= held.readableBytes ? end : nil }
        }
        return nil
    }

    private func forward(_ context: ChannelHandlerContext) {
        let count = min(readyBytes, held.readableBytes)
        guard count > 0, let ready = held.readSlice(length: count) else { return }
        readyBytes -= count
        context.fireChannelRead(Self.wrapInboundOut(ready))
    }

    private func redirect(_ stream: UInt32, to target: UInt32, until end: Int) {
        var offset = readyBytes
        while offset < end, let frame = FrameHeader(in: held, offset: offset),
            frame.stream == stream
        {
            held.setInteger(target, at: held.readerIndex + offset + FrameHeader.streamOffset)
            offset += frame.frameBytes
        }
    }

    /// Consumes the reset at the start of `held`, or returns false if it is to be forwarded.
    private func absorb(_ frame: FrameHeader, _ context: ChannelHandlerContext) -> Bool {
        if streams.isClosed(frame.stream) || resetting.contains(frame.stream) {
            held.moveReaderIndex(forwardBy: frame.frameBytes)
            return true
        }
        guard streams.isOpen(frame.stream), !shouldForward(frame, now: context.eventLoop.now),
            let code = held.getInteger(at: held.readerIndex + FrameHeader.bytes, as: UInt32.self)
        else { return false }
        held.moveReaderIndex(forwardBy: frame.frameBytes)
        resetting.insert(frame.stream)
        let reset = HTTP2Frame(
            streamID: HTTP2StreamID(Int(frame.stream)),
            payload: .rstStream(HTTP2ErrorCode(networkCode: Int(code))))
        context.channel.write(reset, promise: nil)
        return true
    }

    private func shouldForward(_ reset: FrameHeader, now: NIODeadline) -> Bool {
        if now >= window.end { window = (now + TimeAmount(Limits.resetWindow), 0, 0) }
        if streams.local == .server, !streams.hasCompleteResponse(reset.stream) {
            window.abandoned += 1
        }
        guard window.forwarded < Limits.forwardedResets || window.abandoned > Limits.abandonedCalls
        else { return false }
        window.forwarded += 1
        return true
    }
}

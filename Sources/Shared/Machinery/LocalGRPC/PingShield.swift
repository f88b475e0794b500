public import EventLoops
public import NIOCore
import NIOHTTP2

/// Acknowledges the peer's HTTP/2 PINGs before they reach NIOHTTP2Handler.
///
/// grpc-go (etcd, etcdctl) sends a PING for nearly every call to measure the bandwidth;
/// NIOHTTP2Handler closes a connection after 200 control frames in 30 s, and neither grpc-swift's
/// client nor its server has a setting for that. An acknowledgement (RFC 9113 6.7) goes through.
///
/// On a server that is shutting down, it also discards new calls, which NIOHTTP2Handler would
/// accept and which would then be dropped (see ``Listener``). Running calls continue.
final class PingShield: ChannelInboundHandler {
    typealias InboundIn = ByteBuffer
    typealias InboundOut = ByteBuffer
    typealias OutboundOut = ByteBuffer

    /// The length of the client's connection preface (RFC 9113 3.4), which is not a frame.
    static let prefaceBytes = 24
    private static let pingBytes = 8
    private static let pingType = FrameHeader.Kind.ping.rawValue
    private static let ackFlag: UInt8 = 1
    /// NIOHTTP2Handler's buffer grows to the largest chunk it has received, and is reallocated at
    /// that size whenever one of its frames is still in use. From 256 KiB, each allocation is a
    /// separate memory mapping.
    private static let pieceBytes = 16 << 10

    /// An incomplete frame header or PING.
    private var held = ByteBuffer()
    /// The number of bytes left to forward unparsed: the preface, or a frame other than PING.
    private var passing: Int
    /// The number of bytes left in a frame that is being discarded.
    private var skipping = 0
    /// Nil on a client.
    private let calls: CallGate?
    /// Stream IDs always increase (RFC 9113 5.1.1).
    private var lastStream: UInt32 = 0

    /// Pass nil on a client.
    init(asServerOf calls: CallGate?) {
        self.calls = calls
        passing = calls == nil ? 0 : Self.prefaceBytes
    }

    /// Inserts the handler, ``ResetShield`` and ``StaleStreamFilter`` around the HTTP/2 handler of
    /// `channel`. Call it on the channel's event loop, before the first call.
    static func install(
        on channel: any Channel, asServerOf calls: CallGate?
    ) -> EventLoopFuture<Void> {
        channel.eventLoop.makeCompletedFuture {
            let http2 = try channel.pipeline.syncOperations.handler(type: NIOHTTP2Handler.self)
            let pipeline = channel.pipeline.syncOperations
            let resets = ResetShield(isServer: calls != nil)
            try pipeline.addHandler(PingShield(asServerOf: calls), position: .before(http2))
            try pipeline.addHandler(resets, position: .before(http2))
            try pipeline.addHandler(StaleStreamFilter(resets), position: .after(http2))
        }
    }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        var input = Self.unwrapInboundIn(data)
        if held.readableBytes > 0 {
            held.writeBuffer(&input)
            input = held
            held = ByteBuffer()
        }
        var through = ByteBuffer()
        through.reserveCapacity(input.readableBytes)
        var answered = false
        while input.readableBytes > 0 {
            if passing > 0 {
                let count = min(passing, input.readableBytes)
                passing -= count
                move(count, from: &input, to: &through)
                continue
            }
            if skipping > 0 {
                let count = min(skipping, input.readableBytes)
                skipping -= count
                input.moveReaderIndex(forwardBy: count)
                continue
            }
            guard let frame = FrameHeader(in: input) else { break }
            guard Self.isPing(frame) else {
                let count = frame.frameBytes
                if frame.stream > lastStream, calls?.isClosed == true {
                    skipping = count
                } else {
                    passing = count
                    lastStream = max(lastStream, frame.stream)
                }
                continue
            }
            guard input.readableBytes >= FrameHeader.bytes + Self.pingBytes else { break }
            input.moveReaderIndex(forwardBy: FrameHeader.bytes)
            acknowledge(input.readSlice(length: Self.pingBytes) ?? ByteBuffer(), context)
            answered = true
        }
        held = ByteBuffer()
        held.writeBuffer(&input)
        pass(&through, context)
        if answered { context.flush() }
    }

    private func pass(_ through: inout ByteBuffer, _ context: ChannelHandlerContext) {
        while let piece = through.readSlice(
            length: min(through.readableBytes, Self.pieceBytes)), piece.readableBytes > 0
        { context.fireChannelRead(Self.wrapInboundOut(piece)) }
    }

    /// Copies the bytes instead of slicing. NIOSSLHandler reuses one buffer, which grows to the
    /// largest burst so far, and copies all of it on the next read if any handler still holds a
    /// slice.
    private func move(_ count: Int, from input: inout ByteBuffer, to through: inout ByteBuffer) {
        guard var slice = input.readSlice(length: count) else { return }
        through.writeBuffer(&slice)
    }

    private func acknowledge(_ payload: ByteBuffer, _ context: ChannelHandlerContext) {
        var frame = ByteBuffer()
        frame.writeMultipleIntegers(UInt8(0), UInt8(0), UInt8(Self.pingBytes), Self.pingType)
        frame.writeMultipleIntegers(Self.ackFlag, UInt32(0))
        frame.writeImmutableBuffer(payload)
        context.write(Self.wrapOutboundOut(frame), promise: nil)
    }

    private static func isPing(_ frame: FrameHeader) -> Bool {
        frame.kind == .ping && frame.flags & ackFlag == 0 && frame.payloadBytes == pingBytes
    }
}

/// Keeps a client's connection to a grpc-go server (etcd) alive. Pass it to a client transport as
/// `channelDebuggingCallbacks.onCreateTCPConnection`.
@Sendable
public func answerPings(on channel: any Channel) -> EventLoopFuture<Void> {
    PingShield.install(on: channel, asServerOf: nil)
}

/// The equivalent for a TCP server, for `channelDebuggingCallbacks.onAcceptTCPConnection`.
public func answerPings(
    on channel: any Channel, asServerOf calls: CallGate
) -> EventLoopFuture<Void> { PingShield.install(on: channel, asServerOf: calls) }

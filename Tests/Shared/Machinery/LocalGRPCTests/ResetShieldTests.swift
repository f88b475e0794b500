import EventLoops
import NIOCore
import NIOEmbedded
import NIOHPACK
import NIOHTTP2
import Testing

@testable import LocalGRPC

/// Two real NIOHTTP2Handlers, with the order of their frames controlled by the test.
@Suite struct ResetShieldTests {
    /// If this fails after an update of swift-nio-http2, part of the shield may be obsolete.
    @Test func theLibraryAloneFailsOnResetsAndLateResponses() throws {
        let first = try Connection(shielded: false)
        #expect(throws: NIOHTTP2Errors.ExcessiveRSTFrames.self) { try first.abandon(201) }
        let second = try Connection(shielded: false)
        #expect(throws: NIOHTTP2Errors.NoSuchStream.self) { try second.respondLate(pieces: 999) }
    }

    @Test(arguments: [7, 16_384])
    func lateResponsesStillUpdateTheHeaderTable(pieces: Int) throws {
        let connection = try Connection()
        try connection.respondLate(pieces: pieces)
        let stream = connection.start()
        try connection.exchange()
        connection.server.send(stream, Connection.response)
        try connection.exchange()
        #expect(try connection.client.headers().map { $0.first(name: "tag") } == ["indexed"])
    }

    /// A server may reset a stream after its response if the request is incomplete (RFC 9113 8.1).
    @Test func aClientReceivesResponsesThatAResetFollows() throws {
        let connection = try Connection()
        for _ in 0..<900 {
            let stream = connection.start()
            try connection.exchange()
            connection.server.send(
                stream, .headers(.init(headers: [":status": "200"], endStream: true)))
            connection.server.send(stream, .rstStream(.noError))
            try connection.server.deliver(to: connection.client)
            #expect(try connection.client.readOutbound(as: ByteBuffer.self) == nil)
        }
        #expect(try connection.client.headers().count == 900)
    }

    @Test func newCallsWaitForResetsOnAnUnwritableServer() throws {
        let connection = try Connection()
        connection.server.setWritable(false)
        try connection.abandon(900)
        connection.server.setWritable(true)
        try connection.exchange()
        #expect(try connection.server.headers().count == 900)
    }

    @Test func aQueuedResponseToAResetCallIsDropped() throws {
        let connection = try Connection()
        let stream = connection.start()
        try connection.exchange()
        connection.server.setWritable(false)
        connection.server.send(stream, Connection.response)
        connection.client.send(stream, .rstStream(.cancel))
        try connection.exchange()
        connection.server.setWritable(true)
        try connection.server.throwIfErrorCaught()
    }

    @Test func heldInputIsBounded() throws {
        let connection = try Connection()
        connection.server.setWritable(false)
        try connection.abandon(Limits.forwardedResets + 2)
        try connection.server.writeInbound(ByteBuffer(repeating: 0, count: Limits.heldInputBytes))
        #expect(!connection.server.isActive)
    }

    @Test func abandonedCallsAreBounded() throws {
        let connection = try Connection()
        try connection.abandon(Limits.abandonedCalls)
        #expect(throws: NIOHTTP2Errors.ExcessiveRSTFrames.self) { try connection.abandon(201) }
    }

    @Test func dataOnAStreamThatNeverStartedRemainsAnError() throws {
        let connection = try Connection()
        try connection.abandon(100)
        #expect(throws: NIOHTTP2Errors.NoSuchStream.self) {
            try connection.server.writeInbound(ByteBuffer(bytes: [0, 0, 1, 0, 0, 0, 0, 9, 1, 7]))
        }
    }
}

private final class Connection {
    static let response = HTTP2Frame.FramePayload.headers(
        .init(headers: [":status": "200", "tag": "indexed"]))

    let client = EmbeddedChannel()
    let server = EmbeddedChannel()
    private var lastStream = -1

    init(shielded: Bool = true) throws {
        for (channel, calls) in [(client, nil), (server, CallGate())] {
            try channel.pipeline.syncOperations.addHandler(
                NIOHTTP2Handler(mode: calls == nil ? .client : .server))
            if shielded { try PingShield.install(on: channel, asServerOf: calls).wait() }
            try channel.connect(to: SocketAddress(unixDomainSocketPath: "/embedded")).wait()
        }
        for _ in 0..<2 { try exchange() }
    }

    func start() -> Int {
        lastStream += 2
        let request: HPACKHeaders = [":method": "POST", ":scheme": "http", ":path": "/a/b"]
        client.send(lastStream, .headers(.init(headers: request)))
        return lastStream
    }

    func exchange(pieces: Int = 16_384) throws {
        try client.deliver(to: server, pieces: pieces)
        try server.deliver(to: client, pieces: pieces)
    }

    func abandon(_ count: Int) throws {
        for _ in 0..<count { client.send(start(), .rstStream(.cancel)) }
        try exchange()
    }

    /// The responses to 100 calls cross the client's resets.
    func respondLate(pieces: Int) throws {
        let streams = (0..<100).map { _ in start() }
        try exchange()
        for stream in streams {
            server.send(stream, Self.response)
            server.send(stream, .data(.init(data: .byteBuffer(ByteBuffer(string: "late")))))
            client.send(stream, .rstStream(.cancel))
        }
        try exchange(pieces: pieces)
    }
}

extension EmbeddedChannel {
    fileprivate func send(_ stream: Int, _ payload: HTTP2Frame.FramePayload) {
        writeAndFlush(HTTP2Frame(streamID: HTTP2StreamID(stream), payload: payload), promise: nil)
    }

    fileprivate func deliver(to peer: EmbeddedChannel, pieces: Int = 16_384) throws {
        var all = ByteBuffer()
        while let bytes = try readOutbound(as: ByteBuffer.self) { all.writeImmutableBuffer(bytes) }
        while all.readableBytes > 0,
            let piece = all.readSlice(length: min(pieces, all.readableBytes))
        { try peer.writeInbound(piece) }
    }

    fileprivate func setWritable(_ writable: Bool) {
        isWritable = writable
        pipeline.fireChannelWritabilityChanged()
        embeddedEventLoop.run()
    }

    /// Returns the header blocks received since the last call.
    fileprivate func headers() throws -> [HPACKHeaders] {
        var blocks: [HPACKHeaders] = []
        while let frame = try readInbound(as: HTTP2Frame.self) {
            if case .headers(let block) = frame.payload { blocks.append(block.headers) }
        }
        return blocks
    }
}

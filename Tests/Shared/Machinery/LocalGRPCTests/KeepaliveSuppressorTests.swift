import NIOCore
import NIOEmbedded
import NIOHTTP2
import Testing

@testable import LocalGRPC

@Suite struct KeepaliveSuppressorTests {
    @Test(arguments: [nil, 1, 2] as [Int64?])
    func onlyAnIdleConnectionIsPinged(heardSecondsAgo: Int64?) throws {
        let channel = EmbeddedChannel(handler: KeepaliveSuppressor())
        if let heardSecondsAgo {
            channel.pipeline.fireChannelReadComplete()
            channel.embeddedEventLoop.advanceTime(by: .seconds(heardSecondsAgo))
        }
        try channel.writeOutbound(
            HTTP2Frame(streamID: .rootStream, payload: .ping(HTTP2PingData(), ack: false)))
        channel.embeddedEventLoop.run()
        let isSpared = heardSecondsAgo == 1
        #expect(try (channel.readOutbound(as: HTTP2Frame.self) == nil) == isSpared)
        #expect(try (channel.readInbound(as: HTTP2Frame.self) != nil) == isSpared)
    }
}

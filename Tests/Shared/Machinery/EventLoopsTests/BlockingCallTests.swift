import EventLoops
import NIOCore
import NIOPosix
import Testing

@Suite struct BlockingCallTests {
    @Test func returnsTheResultOfACallThatFinishes() async {
        #expect(await blocking(within: .hours(24)) { 7 } == 7)
    }

    @Test func abandonsACallThatTimesOut() async throws {
        let disk = MultiThreadedEventLoopGroup.singleton.next().makePromise(of: Int.self)
        #expect(await blocking(within: .milliseconds(1)) { try? disk.futureResult.wait() } == nil)
        disk.succeed(7)
    }
}

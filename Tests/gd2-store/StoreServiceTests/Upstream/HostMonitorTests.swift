import Glibc
import NIOCore
import NIOPosix
import Synchronization
import TestTiming
import Testing

@testable import StoreService

@Suite struct HostMonitorTests {
    private final class Events: Sendable {
        let list = Mutex<[HostMonitor.Event]>([])
        var all: [HostMonitor.Event] { list.withLock { $0 } }
    }

    /// Runs `body` with a connection to a server that sends one greeting and nothing more.
    private func with(
        timeout: Duration, _ body: (HostMonitor, any Channel, Events) async throws -> Void
    ) async throws {
        let events = Events()
        let monitor = HostMonitor(timeout: timeout) { event in
            events.list.withLock { $0.append(event) }
        }
        let accepted = AsyncStream.makeStream(of: (any Channel).self)
        let server = try await ServerBootstrap(group: .singletonMultiThreadedEventLoopGroup)
            .childChannelInitializer { channel in
                accepted.continuation.yield(channel)
                return channel.eventLoop.makeSucceededVoidFuture()
            }
            .bind(host: "127.0.0.1", port: 0).get()
        let client = try await ClientBootstrap(group: .singletonMultiThreadedEventLoopGroup)
            .channelInitializer { monitor.install(on: $0) }
            .connect(to: #require(server.localAddress)).get()
        let remote = try #require(await accepted.stream.first { _ in true })
        try await until { remote.isActive }
        #expect(events.all.isEmpty, "the server may still reject the handshake")
        try await remote.writeAndFlush(ByteBuffer(string: "hello"))
        try await until { events.all == [.connected] }
        try await body(monitor, client, events)
        try await client.close()
        try await server.close()
    }

    @Test func kernelProbesOnlyOnRequest() async throws {
        try await with(timeout: .seconds(3_600)) { monitor, client, events in
            func isProbing() async throws -> Bool {
                try await client.getOption(.socketOption(.so_keepalive)).get() != 0
            }
            func tcp(_ name: Int32) async throws -> Int {
                try await Int(client.getOption(.tcpOption(.init(rawValue: name))).get())
            }
            #expect(try await !isProbing())
            #expect(try await tcp(TCP_USER_TIMEOUT) == 10_000)
            monitor.setProbing(true)
            try await until { try await isProbing() }
            #expect(try await [tcp(TCP_KEEPIDLE), tcp(TCP_KEEPINTVL)] == [1, 1])
            monitor.setProbing(false)
            try await until { try await !isProbing() }
            #expect(events.all == [.connected])
        }
    }

    /// The timeout expires before the kernel sends its first probe.
    @Test func reportsAHostThatSendsNothingAndKeepsTheConnection() async throws {
        try await with(timeout: .milliseconds(20)) { monitor, client, events in
            monitor.setProbing(true)
            try await until { events.all.count { $0 == .unreachable } >= 2 }
            #expect(client.isActive)
        }
    }

    @Test func idleTimeBeforeTheProbesDoesNotCount() async throws {
        let timeout = Duration.milliseconds(200)
        try await with(timeout: timeout) { monitor, client, events in
            try await client.eventLoop.scheduleTask(in: TimeAmount(timeout * 2)) {}.futureResult
                .get()
            let began = ContinuousClock.now
            monitor.setProbing(true)
            try await until { events.all.contains(.unreachable) }
            #expect(.now - began >= timeout)
        }
    }

    @Test func connectionToAFrozenProcessIsClosed() async throws {
        let monitor = HostMonitor(timeout: .seconds(3_600), handshake: .milliseconds(200)) { _ in }
        let server = try await ServerBootstrap(group: .singletonMultiThreadedEventLoopGroup)
            .bind(host: "127.0.0.1", port: 0).get()
        let client = try await ClientBootstrap(group: .singletonMultiThreadedEventLoopGroup)
            .connect(to: #require(server.localAddress)).get()
        try await client.eventLoop.flatSubmit { monitor.observe(client) }.get()
        try await until { !client.isActive }
        try await server.close()
    }
}

import Glibc
import Logging
import NIOCore
import NIOPosix
import Synchronization
import TestTiming
import Testing

@testable import EventLoops

@Suite struct ListenerTests {
    @Test func listenerPausesAndResumesWhenOutOfDescriptors() async throws {
        try await Self.with { _, server, accepted in
            // Both in one task of the event loop, so that the pause can't end in between.
            let isReading = server.eventLoop.flatSubmit {
                server.pipeline.fireErrorCaught(IOError(errnoCode: 24, reason: "accept"))
                return server.getOption(.autoRead)
            }
            #expect(try await !isReading.get())
            try await until { try await server.getOption(.autoRead).get() }
            let client = try await Self.connect(to: server)
            try await until { accepted.count.withLock { $0 } == 1 }
            try await client.close()
        }
    }

    @Test func stoppedListenerAcceptsNoConnectionsAfterAPause() async throws {
        try await Self.with { listener, server, accepted in
            server.pipeline.fireErrorCaught(IOError(errnoCode: 24, reason: "accept"))
            await listener.stopAccepting()
            // Connections wait in the socket's queue.
            let client = try await Self.connect(to: server)
            // A server that had fallen behind asks for more connections when it catches up.
            server.read()
            // The event loop runs timers in order, so the pause is over after this one.
            try await server.eventLoop.scheduleTask(in: Limits.pause) {}.futureResult.get()
            #expect(try await !server.getOption(.autoRead).get())
            #expect(accepted.count.withLock { $0 } == 0)
            try await client.close()
        }
    }

    @Test func closesTrackedConnectionsAndThoseThatArriveLater() async throws {
        try await Self.with { listener, server, accepted in
            let early = try await Self.connect(to: server)
            try await until { accepted.count.withLock { $0 } == 1 }
            await listener.closeConnections()
            let late = try await Self.connect(to: server)
            try await until { !early.isActive && !late.isActive }
            #expect(accepted.count.withLock { $0 } == 1)
        }
    }

    @Test func inheritedSocketGetsTheFullBacklog() async throws {
        let descriptor = socket(AF_INET, Int32(SOCK_STREAM.rawValue | SOCK_CLOEXEC.rawValue), 0)
        try SocketAddress(ipAddress: "127.0.0.1", port: 0).withSockAddr { address, size in
            let result = bind(descriptor, address, socklen_t(size))
            #expect(result == 0)
        }
        let listener = Listener(log: Logger(label: "test"))
        let server = try await ServerBootstrap(group: .singletonMultiThreadedEventLoopGroup)
            .serverChannelInitializer { listener.install(on: $0) }
            .withBoundSocket(descriptor).get()
        // For a listening socket, this field is the backlog (Linux, `tcp_get_info`).
        let backlog = try await (server as? any SocketOptionProvider)?.getTCPInfo().get()
            .tcpi_sacked
        #expect(backlog ?? 0 > 128)
        try await server.close()
    }

    @Test func listenerThatWasNeverInstalledStopsAtOnce() async {
        await Listener(log: Logger(label: "test")).stopAccepting()
    }

    /// Runs `body` with a server on a free port and a count of its accepted connections.
    private static func with(
        _ body: (Listener, any Channel, Accepted) async throws -> Void
    ) async throws {
        var log = Logger(label: "test")
        log.logLevel = .critical
        let (listener, accepted) = (Listener(log: log), Accepted())
        let server = try await ServerBootstrap(group: .singletonMultiThreadedEventLoopGroup)
            .serverChannelInitializer { listener.install(on: $0) }
            .childChannelInitializer { channel in
                listener.track(channel).map { accepted.count.withLock { $0 += 1 } }
            }
            .bind(host: "127.0.0.1", port: 0).get()
        try await body(listener, server, accepted)
        try await server.close()
    }

    private final class Accepted: Sendable { let count = Mutex(0) }

    private static func connect(to server: any Channel) async throws -> any Channel {
        let address = try #require(server.localAddress)
        return try await ClientBootstrap(group: .singletonMultiThreadedEventLoopGroup)
            .connect(to: address).get()
    }
}

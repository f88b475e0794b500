import Glibc
public import Logging
public import NIOCore
import NIOPosix
import Synchronization

/// A server's listening channel, with support for graceful shutdown.
///
/// swift-nio traps if an accepted channel that was wrapped for Swift concurrency is dropped without
/// being served (`NIOAsyncWriter.deinit`). Every connection and every call is such a channel. A
/// stopping server therefore stops accepting both first, and exits once the accepted ones are
/// served. New clients wait in the socket's backlog, which systemd keeps for the next run.
public final class Listener: Sendable {
    private let log: Logger
    /// Closed when the server is stopping. Connections must check it before each call.
    public let calls = CallGate()
    private let gate = Mutex<NIOLoopBound<(channel: any Channel, gate: AcceptGate)>?>(nil)

    public init(log: Logger) { self.log = log }

    /// For the initializer of a server's channel.
    public func install(on channel: any Channel) -> EventLoopFuture<Void> {
        channel.eventLoop.makeCompletedFuture {
            // NIO reduces an inherited socket's backlog to 128, and ignores its own option
            // (`ServerSocketChannel.init(socket:)`). GlusterFS does not wait if a backlog is full.
            if try channel.isListening() {
                _ = try channel.pipeline.syncOperations.withUnsafeTransportIfAvailable(
                    of: NIOBSDSocket.Handle.self
                ) { listen($0, Limits.backlog) }
            }
            let made = AcceptGate(log: log)
            try channel.pipeline.syncOperations.addHandler(made)
            let bound = NIOLoopBound((channel: channel, gate: made), eventLoop: channel.eventLoop)
            gate.withLock { $0 = bound }
        }
    }

    /// Returns once every accepted connection has reached its server.
    public func stopAccepting() async {
        guard let bound = gate.withLock({ $0 }) else { return }
        let closed = bound.eventLoop.flatSubmit { bound.value.gate.close(bound.value.channel) }
        try? await closed.get()
        calls.close()
        await Self.passAllLoops()
        try? await Task.sleep(for: Limits.settleTime)
        // On a busy host, the delay may have passed before their threads were scheduled.
        for _ in 0..<3 { await Self.passAllLoops() }
    }

    /// Returns once each loop has run the work that was already queued on it.
    private static func passAllLoops() async {
        for loop in MultiThreadedEventLoopGroup.singleton.makeIterator() {
            try? await loop.submit {}.get()
        }
    }
}

extension Channel {
    fileprivate func isListening() throws -> Bool {
        try syncOptions?.getOption(.socketOption(.init(rawValue: SO_ACCEPTCONN))) == 1
    }
}

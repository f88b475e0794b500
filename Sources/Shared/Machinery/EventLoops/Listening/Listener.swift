import Glibc
public import Logging
public import NIOCore
import NIOPosix
import Synchronization

/// A server's listening channel, with support for graceful shutdown.
///
/// swift-nio traps if a channel that was wrapped for Swift concurrency is dropped while it is open
/// (`NIOAsyncWriter.deinit`). Every connection and every call is such a channel, and a cancelled
/// server drops those that it has not reached yet. A stopping server therefore stops accepting
/// both, and closes its connections before it is cancelled. New clients wait in the socket's
/// backlog, which systemd keeps for the next run.
public final class Listener: Sendable {
    private let log: Logger
    /// Closed when the server is stopping. Connections must check it before each call.
    public let calls = CallGate()
    private let listening = Mutex<(any Channel)?>(nil)
    /// Nil once the connections have been closed.
    private let connections = Mutex<[ObjectIdentifier: any Channel]?>([:])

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
            try channel.pipeline.syncOperations.addHandler(AcceptGate(calls: calls, log: log))
            listening.withLock { $0 = channel }
        }
    }

    /// For the end of a connection's initializer. Fails after ``closeConnections()``.
    public func track(_ channel: any Channel) -> EventLoopFuture<Void> {
        let id = ObjectIdentifier(channel)
        let isTracked = connections.withLock { connections in
            connections?[id] = channel
            return connections != nil
        }
        guard isTracked else {
            // A channel must not close in its initializer, and is dropped when that fails.
            channel.eventLoop.execute { channel.close(promise: nil) }
            return channel.closeFuture.flatMapThrowing { throw ChannelError.ioOnClosedChannel }
        }
        channel.closeFuture.whenComplete { _ in self.connections.withLock { $0?[id] = nil } }
        return channel.eventLoop.makeSucceededVoidFuture()
    }

    /// Stops accepting connections and calls, and gives running calls a moment to finish.
    public func stopAccepting() async {
        calls.close()
        guard let channel = listening.withLock({ $0 }) else { return }
        try? await channel.setOption(.autoRead, value: false).get()
        try? await Task.sleep(for: Limits.graceTime)
    }

    /// Returns once the tracked connections and their calls are closed. The server may then be
    /// cancelled.
    public func closeConnections() async {
        let open = connections.withLock { $0.take() } ?? [:]
        for channel in open.values { channel.close(promise: nil) }
        for channel in open.values { try? await channel.closeFuture.get() }
    }
}

extension Channel {
    fileprivate func isListening() throws -> Bool {
        try syncOptions?.getOption(.socketOption(.init(rawValue: SO_ACCEPTCONN))) == 1
    }
}

import CLinux
import Glibc
import HostSystem
import NIOPosix

/// Takes connected sockets from a ``DescriptorSender``.
public struct DescriptorReceiver: Sendable {
    static let accepted: UInt8 = 1
    static let full: UInt8 = 0
    /// The delay between attempts to get a free descriptor.
    private static let pauseMicroseconds: UInt32 = 20_000

    private let listener: Int32
    private let done = StopFlag()

    /// Takes ownership of `listener`, a listening SEQPACKET socket.
    public init(listening listener: Int32) { self.listener = listener }

    /// Yields received sockets for as long as the stream is read. At most `limit` are queued; more
    /// are rejected, and their sender responds with "too busy". A descriptor that is not a
    /// connected stream socket is closed and reported to `refused`, on the receiver's thread.
    public func connections(
        limit: Int, refused: @escaping @Sendable (DescriptorFault) -> Void = { _ in }
    ) -> AsyncStream<Int32> {
        let (stream, continuation) = AsyncStream.makeStream(
            of: Int32.self, bufferingPolicy: .bufferingOldest(limit))
        let pool = NIOThreadPool(numberOfThreads: 1)
        pool.start()
        let done = done
        continuation.onTermination = { _ in done.set() }
        pool.submit { state in
            guard case .active = state else { return }
            acceptForEver(continuation, done, refused)
            continuation.finish()
            close(listener)
            pool.shutdownGracefully { _ in }
        }
        return stream
    }

    /// Stops accepting sockets. Queued ones are still delivered.
    public func stop() { done.set() }

    private func acceptForEver(
        _ continuation: AsyncStream<Int32>.Continuation, _ done: StopFlag,
        _ refused: (DescriptorFault) -> Void
    ) {
        while !done.isSet {
            var polled = [listener, done.waker.descriptor].map {
                pollfd(fd: $0, events: Int16(POLLIN), revents: 0)
            }
            let count = poll(&polled, nfds_t(polled.count), done.waker.timeoutMs)
            guard count > 0, polled[0].revents != 0 else { continue }
            let sender = accept(listener, nil, nil)
            guard sender >= 0 else {
                // Without a free descriptor, poll(2) would return immediately and the loop would
                // spin.
                if errno == EMFILE || errno == ENFILE { usleep(Self.pauseMicroseconds) }
                continue
            }
            _ = fcntl(sender, F_SETFD, FD_CLOEXEC)
            do { try receive(from: sender, continuation) } catch { refused(error) }
            close(sender)
        }
    }

    private func receive(
        from sender: Int32, _ continuation: AsyncStream<Int32>.Continuation
    ) throws(DescriptorFault) {
        // A sender that connects and sends nothing must not block other senders.
        var limit = timeval(tv_sec: 1, tv_usec: 0)
        setsockopt(
            sender, SOL_SOCKET, SO_RCVTIMEO, &limit, socklen_t(MemoryLayout<timeval>.size))
        var descriptor = gd2_receive_descriptor(sender)
        // The last free descriptor went to the sender: another one is free soon.
        while descriptor == -1, errno == EMFILE, isThere(sender), !done.isSet {
            usleep(Self.pauseMicroseconds)
            descriptor = gd2_receive_descriptor(sender)
        }
        guard descriptor >= 0 else { return }
        // A sender that timed out has reported failure to the client, so the request must not run.
        guard isThere(sender) else {
            close(descriptor)
            return
        }
        do { try DescriptorFault.check(descriptor) } catch {
            close(descriptor)
            // Acknowledge it anyway, because the sender has nothing more to do.
            acknowledge(sender, Self.accepted)
            throw error
        }
        // Peeking at the first byte must not block.
        _ = fcntl(descriptor, F_SETFL, O_NONBLOCK)
        var answer = Self.accepted
        if case .enqueued = continuation.yield(descriptor) {
        } else {
            answer = Self.full
            close(descriptor)
        }
        acknowledge(sender, answer)
    }

    private func isThere(_ sender: Int32) -> Bool {
        var other = pollfd(fd: sender, events: 0, revents: 0)
        return poll(&other, 1, 0) == 0
    }

    private func acknowledge(_ sender: Int32, _ answer: UInt8) {
        var answer = answer
        Glibc.send(sender, &answer, 1, Int32(MSG_NOSIGNAL))
    }
}

import Daemon
import Glibc
import HostSystem
import Logging
import NIOCore
import NIOPosix
import ServiceLifecycle

/// Accepts connections on the shared port and peeks at their first bytes. SunRPC is served here;
/// HTTP and TLS descriptors are passed to gd2-rest. TLS that may come from GlusterFS is terminated
/// here if certificates are available.
struct PortListener: Service {
    private struct Arrival {
        var descriptor: Int32
        var isTLS: Bool
    }

    let listener: Int32
    let firstByteSeconds: Int
    let sender: DescriptorSender
    let peers: TCPPeer
    let server: RPCServer
    let certificates: GlusterCertificates?
    /// Whether plaintext SunRPC is rejected.
    let requiresTLS: Bool
    let refused: RefusedClients
    let isRevoked: @Sendable (_ serial: String) -> Bool
    let log: Logger

    func run() async throws {
        let (accepted, continuation) = AsyncStream.makeStream(
            of: Arrival.self, bufferingPolicy: .bufferingOldest(Limits.connectionsWaiting))
        let (closing, stop) = (StopFlag(), StopFlag())
        let threads = NIOThreadPool(numberOfThreads: 1)
        let handover = NIOThreadPool(numberOfThreads: Limits.handoverThreads)
        threads.start()
        handover.start()
        let (acceptor, log, sender) = (self, log, sender)
        let hello = certificates == nil ? nil : ClientHello()
        threads.submit { state in
            guard case .active = state else { return }
            var loop = PeekLoop(
                listener: acceptor.listener, firstByteSeconds: acceptor.firstByteSeconds,
                hello: hello,
                log: log)
            let handedOver = OpenConnections(atMost: Limits.connectionsWaiting)
            loop.run(accepting: closing, until: stop) { descriptor, kind in
                switch kind {
                case .sunRPC, .bareTLS:
                    let arrival = Arrival(descriptor: descriptor, isTLS: kind == .bareTLS)
                    if case .dropped = continuation.yield(arrival) { close(descriptor) }
                case .http, .tls:
                    guard handedOver.enter() else {
                        close(descriptor)
                        return
                    }
                    handover.submit { _ in
                        Self.handOver(descriptor, isPlain: kind == .http, sender, log)
                        handedOver.leave()
                    }
                case .unknown: close(descriptor)
                }
            }
            continuation.finish()
        }
        await withDiscardingTaskGroup { group in
            group.addTask {
                guard (try? await gracefulShutdown()) != nil else { return }
                // New connections wait in the backlog of systemd's socket until the next start.
                // Accepted connections are drained.
                closing.set()
                try? await Task.sleep(for: Limits.drainTime)
                stop.set()
            }
            let open = OpenConnections(atMost: Limits.connectionsMax)
            // Each tunnel uses three descriptors.
            let tunnels = OpenConnections(
                atMost: OpenConnections.bounded(Limits.connectionsMax) / 2)
            let tunnel = certificates.map { certificates in
                TLSTunnel(
                    certificates: certificates, timeout: .seconds(Int64(firstByteSeconds)),
                    server: server,
                    toREST: { descriptor in
                        handover.submit { _ in
                            Self.handOver(descriptor, isPlain: true, sender, log)
                        }
                    }, refused: refused, isRevoked: isRevoked)
            }
            for await arrival in accepted {
                let descriptor = arrival.descriptor
                let peer = peers.of(descriptor)
                guard arrival.isTLS || !requiresTLS else {
                    refused.note(
                        peer,
                        "the connection is not encrypted, but the require-encryption setting is on")
                    close(descriptor)
                    continue
                }
                let open = arrival.isTLS ? tunnels : open
                guard open.enter() else {
                    log.warning("too many connections", metadata: ["client": "\(peer)"])
                    close(descriptor)
                    continue
                }
                group.addTask {
                    if arrival.isTLS, let tunnel {
                        await tunnel.serve(descriptor: descriptor, peer: peer)
                    } else {
                        await server.serve(descriptor: descriptor, peer: peer)
                    }
                    open.leave()
                }
            }
            group.cancelAll()
        }
        try await handover.shutdownGracefully()
        try await threads.shutdownGracefully()
        close(listener)
    }

    private static func handOver(
        _ descriptor: Int32, isPlain: Bool, _ sender: DescriptorSender, _ log: Logger
    ) {
        defer { close(descriptor) }
        do { try sender.send(descriptor) } catch {
            log.warning(
                "failed to pass HTTP connection to gd2-rest", metadata: ["error": "\(error)"])
            guard isPlain else { return }
            let body = #"{"errors":[{"code":1,"message":"gd2-rest is not responding"}]}"#
            let text =
                "HTTP/1.1 503 Service Unavailable\r\nRetry-After: 1\r\nConnection: close\r\n"
                + "Content-Type: application/json\r\nContent-Length: \(body.utf8.count)\r\n\r\n"
                + body
            let bytes = Array(text.utf8)
            _ = bytes.withUnsafeBytes {
                Glibc.send(descriptor, $0.baseAddress, $0.count, Int32(MSG_NOSIGNAL))
            }
        }
    }
}

/// Polls the listener and the connections whose protocol is not known yet.
struct PeekLoop {
    private let listener: Int32
    private let limit: Duration
    /// If nil, all TLS is treated as HTTPS.
    private let hello: ClientHello?
    private let log: Logger
    private let waitingMax = OpenConnections.bounded(Limits.connectionsWaiting)
    private var waiting: [Int32: ContinuousClock.Instant] = [:]
    /// Accepting is paused until this time, because the process ran out of descriptors.
    private var pausedUntil: ContinuousClock.Instant?
    private let clock = ContinuousClock()
    /// Includes POLLRDHUP (poll(2)), which reports that the peer has stopped writing.
    private static let readable = Int16(POLLIN) | 0x2000

    init(listener: Int32, firstByteSeconds: Int, hello: ClientHello?, log: Logger) {
        self.listener = listener
        self.hello = hello
        self.log = log
        limit = .seconds(firstByteSeconds)
    }

    /// Passes each connection and its protocol to `give`, which takes ownership of the descriptor.
    mutating func run(
        accepting closing: StopFlag, until stop: StopFlag, give: (Int32, FirstBytes) -> Void
    ) {
        while !stop.isSet {
            if let end = pausedUntil, end <= clock.now { pausedUntil = nil }
            let isClosing = closing.isSet
            // Do not poll descriptors that would stay readable permanently.
            let listeners = [
                isClosing || pausedUntil != nil ? -1 : listener,
                isClosing ? -1 : closing.waker.descriptor, stop.waker.descriptor,
            ]
            var polled = listeners.map { pollfd(fd: $0, events: Int16(POLLIN), revents: 0) }
            polled += waiting.keys.map { pollfd(fd: $0, events: Self.readable, revents: 0) }
            let count = poll(&polled, nfds_t(polled.count), timeoutMs([closing, stop]))
            guard count >= 0 else { continue }
            for entry in polled.dropFirst(listeners.count) where entry.revents != 0 {
                // If the peer has stopped writing, no more bytes will arrive for detection.
                let isLast = entry.revents & ~Int16(POLLIN) != 0
                inspect(entry.fd, isLast: isLast, give)
            }
            closeOverdue()
            // Accept last, because a new connection may reuse a descriptor that was closed above.
            if polled[0].revents != 0, !closing.isSet { acceptAll(give) }
        }
        for descriptor in waiting.keys { close(descriptor) }
    }

    /// The time until an idle connection expires or accepting resumes.
    private func timeoutMs(_ flags: [StopFlag]) -> Int32 {
        let last = flags.map(\.waker.timeoutMs).max() ?? -1
        let ends = [waiting.values.min().map { $0 + limit }, pausedUntil].compactMap { $0 }
        guard let end = ends.min() else { return last }
        // Round up, so that poll does not return early.
        let left = (end - clock.now) / .milliseconds(1) + 1
        let longest = last < 0 ? Int32.max : last
        return Int32(min(max(left, 0), Double(longest)))
    }

    private mutating func acceptAll(_ give: (Int32, FirstBytes) -> Void) {
        for _ in 0..<Limits.acceptsAtOnce {
            let descriptor = accept(listener, nil, nil)
            guard descriptor >= 0 else {
                if errno == EMFILE || errno == ENFILE { pause() }
                return
            }
            _ = fcntl(descriptor, F_SETFD, FD_CLOEXEC)
            _ = fcntl(descriptor, F_SETFL, O_NONBLOCK)
            var on: Int32 = 1
            setsockopt(descriptor, SOL_SOCKET, SO_KEEPALIVE, &on, 4)
            setsockopt(descriptor, Int32(IPPROTO_TCP), TCP_NODELAY, &on, 4)
            waiting[descriptor] = clock.now
            inspect(descriptor, isLast: false, give)
        }
        evictIfFull()
    }

    /// Closes the oldest idle connections, so that they cannot lock out other clients.
    private mutating func evictIfFull() {
        guard waiting.count > waitingMax else { return }
        let oldest = waiting.sorted { $0.value < $1.value }
        for (descriptor, _) in oldest.prefix(waiting.count - waitingMax * 7 / 8) {
            waiting[descriptor] = nil
            close(descriptor)
        }
    }

    private mutating func pause() {
        log.warning(
            "failed to accept a connection: too many open files",
            metadata: ["waiting": "\(waiting.count)"])
        pausedUntil = clock.now + Limits.acceptPause
    }

    private mutating func inspect(
        _ descriptor: Int32, isLast: Bool, _ give: (Int32, FirstBytes) -> Void
    ) {
        var bytes = [UInt8](repeating: 0, count: FirstBytes.needed)
        var count = recv(descriptor, &bytes, bytes.count, Int32(MSG_PEEK))
        if count < 0, errno == EAGAIN || errno == EINTR { return }
        var kind = count > 0 ? FirstBytes(bytes.prefix(count)) : nil
        if kind == .tls, let hello {
            bytes = [UInt8](repeating: 0, count: ClientHello.longest)
            count = recv(descriptor, &bytes, bytes.count, Int32(MSG_PEEK))
            let isNamed = hello.isNamed(bytes.prefix(max(0, count)))
            kind = isNamed.map { $0 ? .tls : .bareTLS }
        }
        guard count > 0, kind != nil || !isLast else {
            waiting[descriptor] = nil
            close(descriptor)
            return
        }
        guard let kind else {
            // Otherwise poll(2) would keep reporting the peeked bytes.
            setLowWater(descriptor, Int32(count) + 1)
            return
        }
        setLowWater(descriptor, 1)
        waiting[descriptor] = nil
        give(descriptor, kind)
    }

    private func setLowWater(_ descriptor: Int32, _ count: Int32) {
        var count = count
        setsockopt(descriptor, SOL_SOCKET, SO_RCVLOWAT, &count, 4)
    }

    private mutating func closeOverdue() {
        let now = clock.now
        for (descriptor, since) in waiting where now - since > limit {
            waiting[descriptor] = nil
            close(descriptor)
        }
    }
}

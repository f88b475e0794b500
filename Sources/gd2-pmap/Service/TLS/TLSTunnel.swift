import Glibc
import Logging
import NIOCore
import NIOPosix

/// Terminates the TLS of GlusterFS management encryption and forwards the plaintext. SunRPC is
/// served here, and HTTP goes to gd2-rest.
struct TLSTunnel: Sendable {
    private typealias Connection = NIOAsyncChannel<ByteBuffer, ByteBuffer>

    let certificates: GlusterCertificates
    /// The timeout for a client to send enough data to detect its protocol.
    let timeout: TimeAmount
    let server: RPCServer
    /// Takes ownership of a connection.
    let toREST: @Sendable (Int32) -> Void
    let refused: RefusedClients
    var isRevoked: @Sendable (_ serial: String) -> Bool = { _ in false }

    private static let loops = MultiThreadedEventLoopGroup(numberOfThreads: 1)

    /// Takes ownership of a connected socket and serves it until it closes or the task is
    /// cancelled.
    func serve(descriptor: Int32, peer: RPCPeer) async {
        let loop = Self.loops.next()
        let opening = loop.makePromise(of: TLSHandler.Opening.self)
        // Has no effect if the promise is already complete.
        defer { opening.fail(ChannelError.eof) }
        do {
            let client = try await Self.connection(descriptor, loop) { channel in
                guard let session = certificates.session() else {
                    throw TLSSession.Fault.broken(openSSLReason())
                }
                let handler = TLSHandler(session, opening: opening)
                try channel.pipeline.syncOperations.addHandler(handler)
            }
            try await withTaskCancellationHandler {
                try await client.executeThenClose { requests, answers in
                    let late = loop.scheduleTask(in: timeout) {
                        client.channel.close(promise: nil)
                    }
                    defer { late.cancel() }
                    let first = try await opening.futureResult.get()
                    late.cancel()
                    try await pass(requests, answers, first, peer, loop)
                }
            } onCancel: {
                client.channel.close(promise: nil)
            }
        } catch let fault as TLSSession.Fault {
            refused.note(peer, "\(fault)")
        } catch {
            // The connection has closed.
        }
    }

    private static func connection(
        _ descriptor: Int32, _ loop: any EventLoop,
        _ prepare: @escaping @Sendable (any Channel) throws -> Void
    ) async throws -> Connection {
        try await ClientBootstrap(group: loop).withConnectedSocket(descriptor) { channel in
            channel.eventLoop.makeCompletedFuture {
                try prepare(channel)
                return try Connection(wrappingChannelSynchronously: channel)
            }
        }
    }

    private func pass(
        _ requests: NIOAsyncChannelInboundStream<ByteBuffer>,
        _ answers: NIOAsyncChannelOutboundWriter<ByteBuffer>, _ first: TLSHandler.Opening,
        _ peer: RPCPeer, _ loop: any EventLoop
    ) async throws {
        if first.kind == .sunRPC {
            guard let serial = first.serial else {
                throw TLSSession.Fault.certificate("no certificate was sent")
            }
            if isRevoked(serial) { throw TLSSession.Fault.certificate("certificate revoked") }
        }
        guard first.kind == .sunRPC || first.kind == .http else { return }
        var ends: [Int32] = [-1, -1]
        guard
            socketpair(
                AF_UNIX, Int32(SOCK_STREAM.rawValue) | Int32(SOCK_CLOEXEC.rawValue), 0, &ends) == 0
        else { return }
        let (near, far) = (ends[0], ends[1])
        var caller = peer
        caller.isEncrypted = true
        let inner: Connection
        do { inner = try await Self.connection(near, loop) { _ in } } catch {
            close(far)
            throw error
        }
        try await inner.executeThenClose { served, outbound in
            await withTaskGroup(of: Bool.self) { group in
                group.addTask { [caller] in
                    if first.kind == .http {
                        toREST(far)
                    } else {
                        await server.serve(descriptor: far, peer: caller)
                    }
                    return false
                }
                // When either direction closes, both are closed.
                group.addTask { await Self.pump(requests, outbound) }
                group.addTask { await Self.pump(served, answers) }
                for await isEnd in group where isEnd { group.cancelAll() }
            }
        }
    }

    private static func pump(
        _ source: NIOAsyncChannelInboundStream<ByteBuffer>,
        _ target: NIOAsyncChannelOutboundWriter<ByteBuffer>
    ) async -> Bool {
        do { for try await bytes in source { try await target.write(bytes) } } catch {
            // The other end has disconnected.
        }
        return true
    }
}

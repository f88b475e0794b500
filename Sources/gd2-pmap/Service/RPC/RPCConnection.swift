import GlusterRPC
import NIOCore
import Synchronization

/// One open connection of a GlusterFS process.
final class RPCConnection: Sendable, Identifiable {
    /// Unique in this process.
    let id: Int
    /// The remote end, as reported by the kernel.
    let peer: RPCPeer
    private let channel: any Channel
    private let xidNext = Mutex<UInt32>(1)
    private let unsent = Mutex<[UInt8]?>(nil)
    private static let idNext = Mutex(1)

    init(peer: RPCPeer, channel: any Channel) {
        id = Self.idNext.withLock { next in
            defer { next += 1 }
            return next
        }
        self.peer = peer
        self.channel = channel
    }

    /// Sends a callback without expecting a reply, as GlusterFS's callback program does. While the
    /// peer is not reading, callbacks are coalesced into one that is sent when it resumes.
    func callBack(program: UInt32, version: UInt32, procedure: UInt32, body: [UInt8] = []) {
        let xid = xidNext.withLock { next in
            defer { next &+= 1 }
            return next
        }
        let header = CallHeader(xid: xid, program: program, version: version, procedure: procedure)
        // A callback with a body must not replace a pending volfile notification.
        unsent.withLock { if body.isEmpty || $0 == nil { $0 = callRecord(header, body: body) } }
        if channel.isWritable { sendUnsent() }
    }

    /// Called when the peer resumes reading.
    func sendUnsent() {
        guard let record = unsent.withLock({ $0.take() }) else { return }
        var buffer = ByteBuffer()
        buffer.write(record: record)
        channel.writeAndFlush(buffer, promise: nil)
    }
}

/// The other end of a connection.
struct RPCPeer: Hashable, Sendable, CustomStringConvertible {
    /// `address:port`, or `unix`.
    var description: String
    /// Whether the peer is root on this node.
    var isTrusted: Bool
    /// On the Unix socket, the PID that the kernel recorded at connect(2).
    var pid: Int32?
    /// Over TCP, the remote and local addresses: 4 or 16 bytes in network order.
    var remote: [UInt8] = []
    var own: [UInt8] = []
    /// Whether the peer uses TLS with a trusted certificate.
    var isEncrypted = false

    init(description: String, isTrusted: Bool, pid: Int32?) {
        self.description = description
        self.isTrusted = isTrusted
        self.pid = pid
    }
}

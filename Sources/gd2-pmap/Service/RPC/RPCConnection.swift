import GlusterRPC
import NIOCore
import Synchronization

/// One open connection of a GlusterFS process.
final class RPCConnection: Sendable, Identifiable {
    /// Unique in this process.
    let id: Int
    /// Who is at the other end, as the kernel knows it.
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

    /// Calls back without expecting a reply, as GlusterFS's callback program does. Who does not
    /// read what he was sent before is called when he does, once for all calls meanwhile.
    func callBack(program: UInt32, version: UInt32, procedure: UInt32, body: [UInt8] = []) {
        let xid = xidNext.withLock { next in
            defer { next &+= 1 }
            return next
        }
        let header = CallHeader(xid: xid, program: program, version: version, procedure: procedure)
        // One with a body must not take the place of a volfile's change.
        unsent.withLock { if body.isEmpty || $0 == nil { $0 = callRecord(header, body: body) } }
        if channel.isWritable { sendUnsent() }
    }

    /// To be called when the other end reads again.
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
    /// Whether it is root of this node.
    var isTrusted: Bool
    /// On the Unix socket: the process, as the kernel saw it at connect(2).
    var pid: Int32?
    /// Over TCP: its address and that of this node, of 4 or 16 bytes in network order.
    var remote: [UInt8] = []
    var own: [UInt8] = []
    /// Whether it speaks TLS, with a certificate that is trusted.
    var isEncrypted = false

    init(description: String, isTrusted: Bool, pid: Int32?) {
        self.description = description
        self.isTrusted = isTrusted
        self.pid = pid
    }
}

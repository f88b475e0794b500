import CLinux
import Glibc
import Synchronization

/// Looks up the owners of local sockets one at a time with sock_diag(7). Reading the table in
/// `/proc/net` would get slower as the number of connections grows.
final class SocketOwners: Sendable {
    private let descriptor: Int32
    private let sequence = Mutex<UInt32>(0)

    /// Owns `descriptor`, a non-blocking socket of the protocol NETLINK_SOCK_DIAG.
    init(descriptor: Int32) { self.descriptor = descriptor }

    deinit { close(descriptor) }

    /// Returns the UID of the local TCP socket with these addresses, or nil if no process has it
    /// open.
    func uid(of remote: SocketName, connectedTo local: SocketName) -> UInt32? {
        sequence.withLock { sequence in
            sequence &+= 1
            guard ask(inet_diag_sockid(remote, local), sequence) else { return nil }
            guard let found = answer(to: sequence) else { return nil }
            // Without such a connection, the kernel returns the listener. A closed socket has no
            // inode.
            guard found.names == (remote, local), found.message.idiag_inode != 0 else { return nil }
            return found.message.idiag_uid
        }
    }

    private func ask(_ id: inet_diag_sockid, _ sequence: UInt32) -> Bool {
        var call = Request()
        call.header.nlmsg_len = UInt32(MemoryLayout<Request>.size)
        call.header.nlmsg_type = UInt16(SOCK_DIAG_BY_FAMILY)
        call.header.nlmsg_flags = UInt16(NLM_F_REQUEST)
        call.header.nlmsg_seq = sequence
        // For an IPv4-mapped address, the kernel searches the IPv4 sockets.
        call.query.sdiag_family = UInt8(AF_INET6)
        call.query.sdiag_protocol = UInt8(IPPROTO_TCP)
        call.query.idiag_states = .max
        call.query.id = id
        return withUnsafeBytes(of: &call) { bytes in
            send(descriptor, bytes.baseAddress, bytes.count, Int32(MSG_DONTWAIT))
                == bytes.count
        }
    }

    /// The response is ready when send(2) returns. Responses to earlier requests are skipped.
    private func answer(to sequence: UInt32) -> Answer? {
        var buffer = [UInt8](repeating: 0, count: Limits.diagnosisBytes)
        while true {
            let count = recv(descriptor, &buffer, buffer.count, Int32(MSG_DONTWAIT))
            if count < 0, errno == EINTR { continue }
            guard count >= MemoryLayout<nlmsghdr>.size else { return nil }
            let header = buffer.withUnsafeBytes { $0.loadUnaligned(as: nlmsghdr.self) }
            guard header.nlmsg_seq == sequence else { continue }
            guard header.nlmsg_type == UInt16(SOCK_DIAG_BY_FAMILY),
                count >= MemoryLayout<Answer>.size
            else { return nil }
            return buffer.withUnsafeBytes { $0.loadUnaligned(as: Answer.self) }
        }
    }

    private struct Request {
        var header = nlmsghdr()
        var query = inet_diag_req_v2()
    }

    private struct Answer {
        var header: nlmsghdr
        var message: inet_diag_msg

        /// Source and destination.
        var names: (SocketName, SocketName) {
            (
                name(message.id.idiag_src, message.id.idiag_sport),
                name(message.id.idiag_dst, message.id.idiag_dport)
            )
        }

        private func name<Address>(_ address: Address, _ port: UInt16) -> SocketName {
            let bytes = withUnsafeBytes(of: address) { Array($0) }
            let isIPv4 = Int32(message.idiag_family) == AF_INET
            return SocketName(
                address: isIPv4 ? SocketName.mappedPrefix + bytes.prefix(4) : bytes,
                port: UInt16(bigEndian: port))
        }
    }
}

extension inet_diag_sockid {
    /// Identifies the socket that is bound to `source` and connected to `destination`.
    fileprivate init(_ source: SocketName, _ destination: SocketName) {
        self.init()
        idiag_sport = source.port.bigEndian
        idiag_dport = destination.port.bigEndian
        withUnsafeMutableBytes(of: &idiag_src) { $0.copyBytes(from: source.address) }
        withUnsafeMutableBytes(of: &idiag_dst) { $0.copyBytes(from: destination.address) }
        // INET_DIAG_NOCOOKIE: any.
        idiag_cookie = (.max, .max)
    }
}

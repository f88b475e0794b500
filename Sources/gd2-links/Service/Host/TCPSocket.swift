import CLinks
import HostSystem
import Networks

/// An established or listening socket in this network namespace.
struct TCPSocket {
    var local: IPAddress
    var remote: IPAddress
    var localPort: UInt16
    var remotePort: UInt16
    var listens: Bool
    /// The time since the last packet from the remote host.
    var idle: Duration

    /// Returns the sockets by inode, or nil after logging a failure.
    static func all(capacity: Int = 1_024) -> [UInt32: TCPSocket]? {
        var rows = [gd2_tcp_socket](repeating: gd2_tcp_socket(), count: capacity)
        let count = Int(gd2_tcp_sockets(&rows, Int32(capacity)))
        guard count >= 0, count <= Limits.sockets else {
            logFailure(of: "sock_diag", "TCP sockets")
            return nil
        }
        guard count <= capacity else { return all(capacity: 2 * count) }
        var sockets: [UInt32: TCPSocket] = [:]
        for row in rows.prefix(count) {
            let local = IPAddress(bytes: withUnsafeBytes(of: row.local) { Array($0) })
            let remote = IPAddress(bytes: withUnsafeBytes(of: row.remote) { Array($0) })
            guard let local, let remote else { continue }
            sockets[row.inode] = TCPSocket(
                local: local, remote: remote, localPort: row.local_port,
                remotePort: row.remote_port, listens: row.listens, idle: .milliseconds(row.idle_ms))
        }
        return sockets
    }
}

extension IPAddress {
    /// The 16 bytes that CLinks expects.
    var mapped: [UInt8] {
        let prefix: [UInt8] = [0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0xff, 0xff]
        return isIPv4 ? prefix + bytes : bytes
    }

    static func resolve(_ host: String) -> Set<IPAddress>? {
        var buffer = [UInt8](repeating: 0, count: 16 * Limits.addressesPerHost)
        let count = Int(gd2_resolve(host, &buffer, Int32(Limits.addressesPerHost)))
        guard count > 0 else { return nil }
        let starts = stride(from: 0, to: 16 * count, by: 16)
        return Set(starts.compactMap { IPAddress(bytes: Array(buffer[$0...].prefix(16))) })
    }
}

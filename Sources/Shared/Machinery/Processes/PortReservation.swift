import Glibc
import HostSystem
import Synchronization

/// Reserves a TCP port. The socket is bound with SO_REUSEADDR but does not listen, so the brick,
/// which also sets SO_REUSEADDR, can bind the port while it is reserved.
public final class PortReservation: Sendable {
    public let port: Int
    private let descriptor: Int32
    /// The kernel lets two sockets with SO_REUSEADDR bind one port as long as neither listens.
    private static let held = Mutex<Set<Int>>([])

    /// Reserves a free port in `range`, excluding `taken`, whose processes may not be listening
    /// yet. Ports in `ip_local_reserved_ports` are tried last. The same `key` gives the same port
    /// if that port is free. Without a key, the port is random.
    public init(in range: ClosedRange<Int>, but taken: Set<Int> = [], key: String? = nil)
        throws(ProcessError)
    {
        let offset = key?.utf8.reduce(0) { ($0 * 257 + Int($1)) % range.count }
        let start = offset.map { range.lowerBound + $0 } ?? Int.random(in: range)
        let reserved = Self.reservedPorts()
        let ports = Array(start...range.upperBound) + Array(range.lowerBound..<start)
        for isReserved in [false, true] {
            for port in ports where !taken.contains(port) && reserved.contains(port) == isReserved {
                guard Self.held.withLock({ $0.insert(port).inserted }) else { continue }
                guard let descriptor = Self.bind(port) else {
                    _ = Self.held.withLock { $0.remove(port) }
                    continue
                }
                self.descriptor = descriptor
                self.port = port
                return
            }
        }
        throw .noFreePort(range)
    }

    deinit {
        close(descriptor)
        _ = Self.held.withLock { $0.remove(port) }
    }

    /// Parses a list such as `8080,9148-9150` (see ip-sysctl in the kernel documentation).
    static func ports(in list: String) -> Set<Int> {
        var ports: Set<Int> = []
        for item in list.split(whereSeparator: { $0 == "," || $0.isWhitespace }) {
            let bounds = item.split(separator: "-").compactMap { Int($0) }
            guard let low = bounds.first, let high = bounds.last, low <= high, high < 65_536
            else { continue }
            ports.formUnion(low...high)
        }
        return ports
    }

    private static func reservedPorts() -> Set<Int> {
        let text = ProcFile.contents(of: "/proc/sys/net/ipv4/ip_local_reserved_ports") ?? []
        return ports(in: String(decoding: text, as: UTF8.self))
    }

    private static func bind(_ port: Int) -> Int32? {
        let descriptor = socket(
            AF_INET, Int32(SOCK_STREAM.rawValue) | Int32(SOCK_CLOEXEC.rawValue), 0)
        guard descriptor >= 0 else {
            logFailure(of: "socket", "port \(port)")
            return nil
        }
        var on: Int32 = 1
        setsockopt(descriptor, SOL_SOCKET, SO_REUSEADDR, &on, 4)
        var address = sockaddr_in()
        address.sin_family = sa_family_t(AF_INET)
        address.sin_port = UInt16(port).bigEndian
        let length = socklen_t(MemoryLayout<sockaddr_in>.size)
        let result = withUnsafePointer(to: &address) { pointer in
            pointer.withMemoryRebound(to: sockaddr.self, capacity: 1) { name in
                Glibc.bind(descriptor, name, length)
            }
        }
        guard result == 0 else {
            logFailure(of: "bind", "port \(port)", expecting: [EADDRINUSE])
            close(descriptor)
            return nil
        }
        return descriptor
    }

    /// Whether a process is listening on a local port.
    public static func isListening(on port: Int) -> Bool {
        guard let descriptor = connection(to: port) else { return false }
        close(descriptor)
        return true
    }

    /// Connects to a local port, or returns nil on failure. The caller must close the descriptor.
    public static func connection(to port: Int) -> Int32? {
        let descriptor = socket(
            AF_INET, Int32(SOCK_STREAM.rawValue) | Int32(SOCK_CLOEXEC.rawValue), 0)
        guard descriptor >= 0 else {
            logFailure(of: "socket", "port \(port)")
            return nil
        }
        var address = sockaddr_in()
        address.sin_family = sa_family_t(AF_INET)
        address.sin_port = UInt16(clamping: port).bigEndian
        address.sin_addr.s_addr = UInt32(0x7f00_0001).bigEndian
        let size = socklen_t(MemoryLayout<sockaddr_in>.size)
        let result = withUnsafePointer(to: &address) { pointer in
            pointer.withMemoryRebound(to: sockaddr.self, capacity: 1) {
                connect(descriptor, $0, size)
            }
        }
        guard result == 0 else {
            logFailure(of: "connect", "port \(port)", expecting: [ECONNREFUSED, ECONNRESET])
            close(descriptor)
            return nil
        }
        return descriptor
    }
}

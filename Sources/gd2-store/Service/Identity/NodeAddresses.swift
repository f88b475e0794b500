import Glibc
import GlusterModel

/// This node's host name and IP addresses.
enum NodeAddresses {
    static func hostName() -> String {
        var buffer = [CChar](repeating: 0, count: 256)
        guard gethostname(&buffer, buffer.count - 1) == 0 else { return "localhost" }
        return String(
            decoding: buffer.prefix { $0 != 0 }.map(UInt8.init(truncatingIfNeeded:)), as: UTF8.self)
    }

    /// Returns `configured` if set, then the interface addresses (IPv4 first, without loopback and
    /// link-local), then the host name. Falls back to loopback if there is no address.
    static func all(configured: String) -> [String] {
        var found: [String] = configured.isEmpty ? [] : [configured]
        let interfaces = ofInterfaces()
        found += interfaces.filter { !$0.contains(":") } + interfaces.filter { $0.contains(":") }
        if found.isEmpty { found.append("127.0.0.1") }
        let name = hostName()
        if HostAddress(name) != nil { found.append(name) }
        var seen: Set<String> = []
        return found.filter { seen.insert($0).inserted }
    }

    /// Returns the addresses that distinguish this machine from others: the listen address if it is
    /// a specific one (several nodes may share a machine), otherwise the interface addresses.
    static func ofMachine(listening host: String) -> [String] {
        let isOne = HostPort(host, defaultPort: 1)?.isAddress ?? false
        if isOne, !host.hasPrefix("127."), host != "::1" { return [host] }
        return ofInterfaces()
    }

    /// Puts `configured` first, so that it is preferred over other addresses in its network.
    static func ofInterfaces(configured: String) -> [String] {
        let all = ofInterfaces()
        return all.filter { $0 == configured } + all.filter { $0 != configured }
    }

    /// A file in this directory marks the address of its name as a floating address.
    private static let floating = "/run/gd2/floating"

    /// Excludes loopback and link-local addresses, and those that move between nodes.
    static func ofInterfaces() -> [String] {
        var list: UnsafeMutablePointer<ifaddrs>?
        guard getifaddrs(&list) == 0 else { return [] }
        defer { freeifaddrs(list) }
        var texts: [String] = []
        var next = list
        while let entry = next {
            next = entry.pointee.ifa_next
            guard entry.pointee.ifa_flags & UInt32(IFF_LOOPBACK) == 0,
                let address = entry.pointee.ifa_addr,
                let text = text(of: address), access("\(floating)/\(text)", F_OK) != 0
            else { continue }
            texts.append(text)
        }
        return texts
    }

    private static func text(of address: UnsafeMutablePointer<sockaddr>) -> String? {
        let size: Int
        switch Int32(address.pointee.sa_family) {
        case AF_INET: size = MemoryLayout<sockaddr_in>.size
        case AF_INET6: size = MemoryLayout<sockaddr_in6>.size
        default: return nil
        }
        var buffer = [CChar](repeating: 0, count: Int(NI_MAXHOST))
        guard
            getnameinfo(
                address, socklen_t(size), &buffer, socklen_t(buffer.count), nil, 0,
                NI_NUMERICHOST) == 0
        else { return nil }
        let bytes = buffer.prefix { $0 != 0 }.map(UInt8.init(truncatingIfNeeded:))
        let text = String(decoding: bytes, as: UTF8.self)
        let isLinkLocal = text.hasPrefix("fe80:") || text.hasPrefix("169.254.")
        return isLinkLocal || HostAddress(text) == nil ? nil : text
    }
}

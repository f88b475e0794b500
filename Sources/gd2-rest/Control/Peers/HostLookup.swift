import EventLoops
import Glibc
import NIOCore

/// The result of resolving a host on this node, through `/etc/hosts`, DNS and any other source in
/// nsswitch.conf.
struct HostLookup: Hashable, Sendable {
    var addresses: Set<String> = []
    /// The result of the reverse lookup, if `host` is an address.
    var name: String?

    /// Returns nil after `limit`. getaddrinfo blocks on dead name servers and cannot be cancelled.
    static func system(_ host: String, limit: TimeAmount = .seconds(2)) async -> HostLookup? {
        await blocking(within: limit) { HostLookup(asking: host) }
    }
}

extension HostLookup {
    init(asking host: String) {
        var hints = addrinfo()
        hints.ai_socktype = Int32(SOCK_STREAM.rawValue)
        var found: UnsafeMutablePointer<addrinfo>?
        guard getaddrinfo(host, nil, &hints, &found) == 0 else { return }
        defer { freeaddrinfo(found) }
        var next = found
        while let info = next?.pointee {
            if let address = Self.text(of: info, NI_NUMERICHOST) { addresses.insert(address) }
            if addresses == [host] { name = Self.text(of: info, NI_NAMEREQD) }
            next = info.ai_next
        }
    }

    private static func text(of info: addrinfo, _ flags: Int32) -> String? {
        var buffer = [CChar](repeating: 0, count: Int(NI_MAXHOST))
        guard
            getnameinfo(
                info.ai_addr, info.ai_addrlen, &buffer, socklen_t(buffer.count), nil, 0, flags) == 0
        else { return nil }
        return String(
            decoding: buffer.prefix { $0 != 0 }.map(UInt8.init(truncatingIfNeeded:)), as: UTF8.self)
    }
}

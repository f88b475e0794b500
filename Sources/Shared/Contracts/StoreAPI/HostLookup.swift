import EventLoops
import Glibc
public import LocalGRPC
public import NIOCore
import NIOPosix

/// The result of resolving a host on this node, through `/etc/hosts`, DNS and any other source in
/// nsswitch.conf.
public struct HostLookup: Hashable, Sendable, Codable {
    /// The method of gd2-store that resolves a host for gd2-rest, which has no network access.
    public static let method = LocalMethod<String, HostLookup?>("gd2.store.v1.Resolver/Lookup")
    /// A separate pool, so that a dead name server does not delay disk I/O.
    private static let threads = {
        let pool = NIOThreadPool(numberOfThreads: 4)
        pool.start()
        return pool
    }()

    public var addresses: Set<String> = []
    /// The result of the reverse lookup, if `host` is an address.
    public var name: String?

    public init(addresses: Set<String> = [], name: String? = nil) {
        (self.addresses, self.name) = (addresses, name)
    }

    /// Returns nil after `limit`. getaddrinfo blocks on dead name servers and cannot be cancelled.
    public static func system(_ host: String, limit: TimeAmount = .seconds(2)) async -> HostLookup?
    {
        let deadline = NIODeadline.now() + limit
        // Skip a lookup that expired in the queue.
        return await blocking(within: limit, on: threads) { () -> HostLookup? in
            NIODeadline.now() < deadline ? HostLookup(asking: host) : nil
        } ?? nil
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

import GRPCCore
import GRPCNIOTransportHTTP2Posix
import GlusterModel
import Membership

/// The host and port of a remote service.
struct HostPort: Hashable, Sendable, CustomStringConvertible {
    var host: String
    var port: Int

    init(host: String, port: Int) {
        self.host = host
        self.port = port
    }

    init(_ place: IdentityClaim.Place) { self.init(host: place.host, port: place.port) }

    /// Parses `HOST`, `HOST:PORT`, `[V6]`, `[V6]:PORT` or a bare IPv6 address.
    init?(_ text: String, defaultPort: Int) {
        let text = text.withoutSurroundingSpace
        let isBare = HostAddress(text) != nil || text.hasSuffix("]")
        // Without brackets, only a name or an IPv4 address can be followed by a port.
        guard isBare || text.hasPrefix("[") || text.count(where: { $0 == ":" }) == 1,
            let parsed = PeerPort(isBare ? "\(text):\(defaultPort)" : text)
        else { return nil }
        self.init(host: parsed.host, port: parsed.port)
    }

    var description: String { host.contains(":") ? "[\(host)]:\(port)" : "\(host):\(port)" }

    /// Whether the host is an IP address rather than a name.
    var isAddress: Bool { HostAddress(host).map { $0.kind != .name } ?? false }

    /// For a gRPC client, which traps on an invalid IP address or port.
    var target: any ResolvableTarget {
        get throws {
            guard let kind = HostAddress(host)?.kind, PeerPort.validPorts.contains(port) else {
                throw RPCError(
                    code: .unavailable, message: "invalid address \(description.debugDescription)")
            }
            switch kind {
            case .ipv4: return .ipv4(address: host, port: port)
            case .ipv6: return .ipv6(address: host, port: port)
            case .name: return .dns(host: host, port: port)
            }
        }
    }
}

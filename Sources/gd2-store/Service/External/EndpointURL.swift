/// The URL of an external etcd: `https://HOST:PORT`, or `http://HOST:PORT`, whose traffic can be
/// read and modified in transit.
struct EndpointURL: Hashable, Sendable, CustomStringConvertible {
    var isEncrypted: Bool
    var place: HostPort

    /// Returns nil if `text` is not a URL of that form. A path is not allowed.
    init?(_ text: String) {
        let schemes = [("https://", true), ("http://", false)]
        guard let (scheme, isEncrypted) = schemes.first(where: { text.hasPrefix($0.0) }) else {
            return nil
        }
        var rest = text.dropFirst(scheme.count)
        if rest.hasSuffix("/") { rest = rest.dropLast() }
        guard !rest.isEmpty, !rest.contains(where: { "/?#@, ".contains($0) }),
            let place = HostPort(String(rest), defaultPort: 2_379)
        else { return nil }
        self.isEncrypted = isEncrypted
        self.place = place
    }

    var isLoopback: Bool {
        ["localhost", "::1"].contains(place.host)
            || (place.host.hasPrefix("127.") && place.isAddress)
    }

    var description: String { (isEncrypted ? "https://" : "http://") + place.description }
}

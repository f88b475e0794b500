import GlusterModel

/// Parsed forms of the settings that this node publishes to other nodes. The daemon never uses the
/// fallbacks for invalid values, because it exits if `problems()` reports any.
extension StoreConfiguration {
    /// Empty if `address` is not set.
    var ownAddress: String { HostAddress(typed: address)?.description ?? "" }

    /// False while the node has only the loopback fallback, as before DHCP has finished.
    var hasNetwork: Bool { !ownAddress.isEmpty || !NodeAddresses.ofInterfaces().isEmpty }

    var ownName: String {
        let name = name.withoutSurroundingSpace
        return name.isEmpty ? NodeAddresses.hostName() : name
    }

    var nodePort: Int { nodeListener?.port ?? 0 }

    /// Empty if the node listens on all addresses.
    var nodeHost: String { nodeListener.flatMap(Self.specificHost) ?? "" }

    var etcdClient: HostPort { Self.etcdListener(etcdClientAddress) ?? HostPort(host: "", port: 0) }
    var etcdPeer: HostPort { Self.etcdListener(etcdPeerAddress) ?? HostPort(host: "", port: 0) }

    var peerURL: String { peerURL(back: nil) }

    /// Returns the URL at which other members reach this node's etcd. If etcd listens on all
    /// addresses, the host is `back` (the address in the server network) or else the first address.
    func peerURL(back: String?) -> String {
        let host =
            Self.specificHost(etcdPeer) ?? back ?? NodeAddresses.all(configured: ownAddress)[0]
        return "https://\(HostPort(host: host, port: etcdPeer.port))"
    }

    func addressProblems() -> [String] {
        var problems: [String] = []
        func reject(_ key: String, _ value: String, _ expected: String) {
            problems.append("invalid \(key) \(value.debugDescription): \(expected)")
        }
        if ownAddress.isEmpty, !address.withoutSurroundingSpace.isEmpty {
            reject("address", address, HostAddress.expected)
        }
        if !name.withoutSurroundingSpace.isEmpty, !Peer.isValid(name: ownName) {
            reject("name", name, Peer.expectedName)
        }
        if nodeListener == nil {
            reject(
                "node-listen", nodeListen,
                "expected HOST:PORT or [IPv6]:PORT, with a port from 1 to 65535")
        }
        for (key, value) in [
            ("etcd-client-address", etcdClientAddress), ("etcd-peer-address", etcdPeerAddress),
        ] where Self.etcdListener(value) == nil {
            reject(key, value, "expected IPv4:PORT or [IPv6]:PORT, with a port from 1 to 65535")
        }
        return problems
    }

    /// `PORT` and `:PORT` stand for all addresses.
    private var nodeListener: HostPort? {
        let text = nodeListen.withoutSurroundingSpace
        return Self.listener(text) ?? Self.listener("[::]:" + text.drop { $0 == ":" })
    }

    /// etcd listens only on an IP address or localhost (embed/config.go, `checkBindURLs`).
    private static func etcdListener(_ text: String) -> HostPort? {
        listener(text).flatMap { $0.isAddress || $0.host == "localhost" ? $0 : nil }
    }

    /// The port is required.
    private static func listener(_ text: String) -> HostPort? { HostPort(text, defaultPort: 0) }

    private static func specificHost(_ listener: HostPort) -> String? {
        ["::", "0.0.0.0"].contains(listener.host) ? nil : listener.host
    }
}

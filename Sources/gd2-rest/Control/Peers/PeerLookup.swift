import GlusterModel
import StoreMirror

extension ClusterState {
    /// Finds a peer by its ID, name, address or client address, with or without a port. Ignores
    /// case and a trailing dot. `localhost` is this node.
    ///
    /// A name takes precedence over an address, and both over a client address, which several nodes
    /// behind one router may share.
    func peer(named text: String) -> Peer? {
        let host = Self.comparable(text)
        if let id = PeerID(host) { return peers[id] }
        if ["localhost", "127.0.0.1", "::1"].contains(host) { return selfPeer }
        let sorted = peers.values.sorted { $0.id < $1.id }
        let names: [(Peer) -> [String]] = [
            { [$0.name] }, \.addresses, \.shownClientAddresses,
            { [$0.shownHost].compactMap(\.self) },
            { Peer.probedHosts(in: $0.metadata) },
        ]
        for names in names {
            let found = sorted.first { names($0).contains { Self.comparable($0) == host } }
            if let found { return found }
        }
        return nil
    }

    /// Whether `text` is a node's name, or a host name that only the resolver can match.
    func isNodeName(_ text: String) -> Bool {
        let host = Self.comparable(text)
        guard let peer = peer(named: text) else {
            return host.contains { $0.isLetter } && !host.contains(":")
        }
        return Self.comparable(peer.name) == host
    }

    private static func comparable(_ address: String) -> String {
        let host = PeerAddress.host(of: address).lowercased()
        return host.hasSuffix(".") ? String(host.dropLast()) : host
    }
}

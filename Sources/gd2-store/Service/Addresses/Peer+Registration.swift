import GlusterModel

/// Rules for replacing this node's record, `known`, with the one built from the host.
extension Peer {
    /// Returns the record without the passing conditions of a boot: no address yet, or a default
    /// host name. `taken` has the names of the other nodes.
    func settled(over known: Peer, hasNetwork: Bool, taken: Set<String>) -> Peer {
        var peer = self
        if !hasNetwork, !known.addresses.isEmpty {
            (peer.addresses, peer.clientAddresses) = (known.addresses, known.clientAddresses)
        }
        if interfaces.isEmpty { peer.interfaces = known.interfaces }
        if name.prefix(while: { $0 != "." }) == "localhost" || taken.contains(name) {
            peer.name = known.name
        }
        return peer
    }

    /// Whether a running node must register again. An unplugged cable or an additional address is
    /// no reason, because the first address is in every volfile.
    func supersedes(_ known: Peer) -> Bool {
        name != known.name || addresses.first.map { !known.addresses.contains($0) } == true
    }

    mutating func replace(addresses lost: Set<String>, with new: String, clientPort: Int) {
        guard !lost.isDisjoint(with: addresses) else { return }
        var seen: Set<String> = []
        addresses = addresses.map { lost.contains($0) ? new : $0 }
            .filter { seen.insert($0).inserted }
        clientAddresses = addresses.map { "\($0):\(clientPort)" }
    }
}

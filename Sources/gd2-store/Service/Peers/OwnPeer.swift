import GlusterModel

/// This node's record in the store.
enum OwnPeer {
    /// Builds the record from the host and its configuration, keeping operator overrides in
    /// `known`.
    static func record(
        _ id: PeerID, _ configuration: StoreConfiguration, known: Peer?
    ) -> Peer {
        let addresses = NodeAddresses.all(configured: configuration.ownAddress)
        var peer = Peer(
            id: id, name: configuration.ownName, addresses: addresses,
            clientAddresses: addresses.map { "\($0):\(configuration.clientPort)" })
        peer.nodePort = configuration.nodePort
        peer.metadata = known?.metadata ?? [:]
        if let known, peer.metadata["_name"] == "set" { peer.name = known.name }
        // No address remains if an operator set only invalid addresses.
        if known?.addresses.isEmpty == true { peer.hasSetAddresses = false }
        if let known, peer.hasSetAddresses {
            peer.addresses = known.addresses
            peer.clientAddresses = known.clientAddresses
        }
        peer.isWitness = configuration.witness
        return peer
    }
}

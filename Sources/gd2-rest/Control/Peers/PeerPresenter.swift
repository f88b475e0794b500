import GD2Error
import GlusterModel
import Networks
import RESTAPI
import StoreAPI
import StoreMirror

/// Converts peers to GlusterD2's API form, with their status from probes and store leases.
struct PeerPresenter {
    let state: ClusterState
    let view: MirrorView
    /// Nil if gd2-store did not respond. The leases alone then determine which nodes are up.
    let probed: [PeerID: PeerState]?
    private let left: ClusterCleanups
    private let fences: Fences

    init(state: ClusterState, view: MirrorView, probed: [PeerID: PeerState]?) {
        self.state = state
        self.view = view
        self.probed = probed
        left = ClusterCleanups(view)
        fences = Fences(view)
    }

    func info(_ peer: Peer) -> PeerInfo {
        let probe = probed?[peer.id]
        var info = PeerInfo(
            id: peer.id.description, name: peer.name,
            peerAddresses: peer.addresses.map(Self.withPort),
            clientAddresses: peer.shownClientAddresses, online: isUp(peer), metadata: peer.metadata)
        // As in GlusterD2, the zone defaults to the peer ID.
        info.zone = peer.metadata[zoneMetadataKey] ?? peer.id.description
        if isSelf(peer) { info.isSelf = true }
        let networks = state.networks.networks
        if !networks.isEmpty {
            info.networks = networks.reduce(into: [:]) { addresses, network in
                addresses[network.name] =
                    state.networks.anyAddress(of: peer, in: network)?
                    .description
            }
        }
        if peer.isInMaintenance { info.maintenance = true }
        let left = left.of(peer.id)
        if !left.isEmpty { info.leftToClean = left }
        let fences = fences.of(peer.id)
        if !fences.isEmpty { info.fences = fences }
        guard let probe else { return info }
        info.role = probe.role.rawValue
        info.reachable = probe.isReachable || isSelf(peer)
        if probe.isReachable, probe.roundTrip >= Limits.slowFrom { info.slow = true }
        info.heardSecondsAgo = probe.seenAgo.map(\.components.seconds)
        if probe.seenAgo != nil || isSelf(peer) {
            info.clockSkewMs = Int64(probe.clockSkew / .milliseconds(1))
        }
        if !probe.message.isEmpty { info.message = probe.message }
        if !probe.version.isEmpty { info.version = probe.version }
        return info
    }

    /// The local node is always up, even if its lease has expired during an etcd outage.
    func isUp(_ peer: Peer) -> Bool {
        if isSelf(peer) { return true }
        if let probe = probed?[peer.id] { return probe.isReachable }
        return view.identity.map { view.values[$0.keys.alive(peer.id)] != nil } ?? false
    }

    private func isSelf(_ peer: Peer) -> Bool { peer.id == view.identity?.peer }

    private static func withPort(_ address: String) -> String {
        address.contains(":") ? "[\(address)]:24008" : "\(address):24008"
    }
}

extension [String: String] {
    /// GlusterD2's list filter, which matches a metadata key, a value, or a key with a value.
    func matches(key: String?, value: String?) -> Bool {
        switch (key, value) {
        case (nil, nil): true
        case (let key?, nil): self[key] != nil
        case (nil, let value?): values.contains(value)
        case (let key?, let value?): self[key] == value
        }
    }
}

import Feature
import Formats
import GlusterModel
import RESTAPI

/// Finds volumes with redundancy that the failure of one node or zone would make unavailable.
/// Bricks that share a device also share a node, so devices need no check of their own.
struct LayoutCheck: Sendable {
    private enum Domain: Hashable {
        case node(PeerID)
        case zone(String)
    }

    private let names: [PeerID: String]
    /// Empty if the cluster is in one zone, because no layout could then survive its failure.
    private let zones: [PeerID: String]

    init(_ all: [PeerID: Peer]) {
        let peers = all.filter { !$0.value.isWitness }
        let assigned = peers.compactMapValues { $0.metadata[zoneMetadataKey] }
        let isOneZone = assigned.count == peers.count && Set(assigned.values).count == 1
        names = peers.mapValues(\.name)
        zones = isOneZone ? [:] : assigned
    }

    func finding(of volume: Volume) -> FeatureFinding? {
        let topology = volume.topology
        // Two replicas without an arbiter have their own finding, and one node is only for trials.
        let isPair = topology.layout == .replicate(copies: 2, arbiter: false)
        guard names.count > 1, volume.head.state == .started, topology.layout != .distribute,
            !isPair || topology.thinArbiter != nil
        else { return nil }
        let candidates = sharedDomains(of: topology)
        guard !candidates.isEmpty else { return nil }
        // A quorum that is raised during a heal is not part of the layout.
        var healed = volume
        healed.head.unhealed = nil
        let fatal = candidates.first { domain in
            let health = VolumeHealth(of: healed) { contains(domain, $0.peer) ? .down : .current }
            return health.state == .unavailable
        }
        return fatal.map { finding(of: volume.name, $0) }
    }

    /// Returns the nodes, then the zones, that have several bricks of one set.
    private func sharedDomains(of topology: Topology) -> [Domain] {
        var (nodes, shared) = (Set<PeerID>(), Set<String>())
        let arbiter = topology.thinArbiter?.brick.map { [$0.peer] } ?? []
        for set in topology.subvolumes {
            let peers = set.map(\.peer) + arbiter
            for (place, peer) in peers.enumerated() {
                let earlier = peers[..<place]
                if earlier.contains(peer) { nodes.insert(peer) }
                if let zone = zones[peer], earlier.contains(where: { zones[$0] == zone }) {
                    shared.insert(zone)
                }
            }
        }
        return nodes.sorted().map(Domain.node) + shared.sorted().map(Domain.zone)
    }

    private func contains(_ domain: Domain, _ peer: PeerID) -> Bool {
        switch domain {
        case .node(let node): node == peer
        case .zone(let zone): zones[peer] == zone
        }
    }

    private func finding(of volume: VolumeName, _ domain: Domain) -> FeatureFinding {
        let kind: String
        let name: String
        switch domain {
        case .node(let peer): (kind, name) = ("node", names[peer] ?? "\(peer)")
        case .zone(let zone): (kind, name) = ("zone", zone)
        }
        return FeatureFinding(
            code: "SINGLE_POINT_OF_FAILURE", isError: false, volume: volume,
            why: "a failure of \(kind) \(name) would make the volume unavailable, "
                + "because that \(kind) holds too many bricks of the same replica or disperse set",
            next: "spread the bricks of each set across more \(kind)s with "
                + "glustercli volume replace-brick; "
                + "to see what a failure of \(kind) \(name) would affect, run",
            command: "glustercli what-if \(kind) \(name.shellWord)")
    }
}

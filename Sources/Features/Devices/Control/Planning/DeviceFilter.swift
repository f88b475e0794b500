import Feature
import FeatureModel
import GD2Error
import GlusterModel

/// The devices that a request allows. Empty lists allow all.
struct DeviceFilter: Sendable {
    var kind: Device.Kind?
    var needsSnapshots = false
    var tags: [String] = []
    var peers: Set<PeerID> = []
    var zones: [String] = []
    var excludedPeers: Set<PeerID> = []
    var excludedZones: [String] = []
    /// The path of the only one.
    var device: String?

    /// What a brick that joins `space`, or takes its place, has to be on.
    mutating func follow(_ space: BrickSpace) {
        tags = space.tags ?? []
        needsSnapshots = space.reserve != nil
    }

    mutating func limit(
        peers: [String]?, zones: [String]?, without: (peers: [String]?, zones: [String]?),
        _ core: any VolumeCore
    ) async throws(GD2Error) {
        for name in peers ?? [] { self.peers.insert(try await core.peer(name).id) }
        for name in without.peers ?? [] { excludedPeers.insert(try await core.peer(name).id) }
        self.zones = (zones ?? []).map { $0.lowercased() }
        excludedZones = (without.zones ?? []).map { $0.lowercased() }
    }

    /// Why it does not allow `device`, which is in `zone`; nil if it does.
    func objection(to device: Device, in zone: @autoclosure () -> String) -> String? {
        if let kind, device.kind != kind {
            return "it is \(device.kind.rawValue), not \(kind.rawValue)"
        }
        if needsSnapshots, !device.kind.takesSnapshots { return "it takes no snapshots" }
        if let tag = tags.first(where: { !device.tags.contains($0) }) {
            return "it lacks the tag \(tag)"
        }
        if excludedPeers.contains(device.peer) || !peers.isEmpty && !peers.contains(device.peer) {
            return "its node is left out"
        }
        if let only = self.device, only != device.path { return "another device is asked for" }
        guard !zones.isEmpty || !excludedZones.isEmpty else { return nil }
        let zone = zone().lowercased()
        let isAllowed = !excludedZones.contains(zone) && (zones.isEmpty || zones.contains(zone))
        return isAllowed ? nil : "its zone is left out"
    }
}

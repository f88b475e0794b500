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
    /// If set, only the device with this path is allowed.
    var device: String?

    /// Adopts the device requirements of `space`, for a brick that joins or replaces it.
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

    /// Returns the reason that `device` in `zone` is not allowed, or nil if it is allowed.
    func objection(to device: Device, in zone: @autoclosure () -> String) -> String? {
        if let kind, device.kind != kind {
            return "device type is \(device.kind.rawValue), but \(kind.rawValue) is required"
        }
        if needsSnapshots, !device.kind.takesSnapshots { return "snapshots are not supported" }
        if let tag = tags.first(where: { !device.tags.contains($0) }) {
            return "missing tag \(tag)"
        }
        if excludedPeers.contains(device.peer) || !peers.isEmpty && !peers.contains(device.peer) {
            return "node is excluded"
        }
        if let only = self.device, only != device.path { return "not the requested device" }
        guard !zones.isEmpty || !excludedZones.isEmpty else { return nil }
        let zone = zone().lowercased()
        let isAllowed = !excludedZones.contains(zone) && (zones.isEmpty || zones.contains(zone))
        return isAllowed ? nil : "zone is excluded"
    }
}

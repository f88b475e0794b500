package import FeatureAPI
package import RESTAPI

/// The part of the REST API that claims need. The provisioner role allows all of it.
package protocol VolumeAPI: Sendable {
    /// Returns nil only if the store has no such volume. With `isFresh`, the result never comes
    /// from an outdated mirror.
    func volume(_ name: String, isFresh: Bool) async throws -> VolumeInfo?
    /// Returns the volumes whose metadata has `key`.
    func volumes(withKey key: String) async throws -> [VolumeInfo]
    /// Returns nil if the snapshot does not exist.
    func snapshot(_ name: String) async throws -> SnapInfo?
    func snapshots(of volume: String?) async throws -> [SnapInfo]
    func health(of volume: String?) async throws -> [VolumeHealthInfo]
    func capacity(for request: VolCreateReq, bricks: Int, dataBricks: Int) async throws
        -> CapacityInfo
    func apply(_ change: ClusterChange) async throws
}

/// A change to the cluster. It names its volume by ID, so that it cannot affect a later volume with
/// the same name.
package enum ClusterChange: Sendable {
    case create(VolCreateReq)
    case clone(snapshot: String, SnapCloneReq)
    case start(id: String)
    case stop(id: String)
    case delete(id: String)
    /// Does nothing if the volume is already that large.
    case grow(id: String, toBytes: UInt64)
    case setMetadata(id: String, [String: String])
    case setOptions(id: String, [String: String])
    case enableQuota(id: String)
    case setLimit(id: String, path: String, bytes: UInt64)
    case removeLimit(id: String, path: String)
    case createSnapshot(SnapCreateReq)
    case deleteSnapshot(String)
}

extension VolumeAPI {
    func volume(_ name: String) async throws -> VolumeInfo? {
        try await volume(name, isFresh: false)
    }

    /// Applies a change whose object may already be gone.
    func applyIfPresent(_ change: ClusterChange) async throws {
        do { try await apply(change) } catch  where ClaimError(error).kind == .notFound {}
    }
}

extension VolumeInfo {
    /// The hosts of the first bricks. Each of them serves the volume's volfile.
    var servers: [String] {
        var seen: Set<String> = []
        let hosts = subvols.flatMap(\.bricks).map(\.host).filter { seen.insert($0).inserted }
        return Array(hosts.prefix(Limits.serversMax / 2))
    }
}

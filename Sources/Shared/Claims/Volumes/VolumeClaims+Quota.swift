import FeatureAPI
import RESTAPI

/// The `quota` parameter. A brick relays its disk's statfs(2), in which btrfs omits a subvolume's
/// limit. A quota limit on `/` replaces those figures (GlusterFS quota.c, `quota_statfs_cbk`).
extension VolumeClaims {
    /// Sets the limit of a new claim that has the mark.
    func setUpQuota(of volume: VolumeInfo, isCopy: Bool) async throws {
        guard volume.ownName(under: Key.quota) != nil else { return }
        if !volume.hasQuota {
            do {
                try await api.apply(.enableQuota(id: volume.id))
            } catch  where ClaimError(error).kind == .refused {
                // Another host was first, or a clone's old quota xattrs are still being removed.
                throw ClaimError(.busy, ClaimError(error).description)
            }
        }
        // A clone's crawl begins by removing all quota xattrs, which would include a new limit.
        if isCopy {
            let states = try await api.quotaCrawls(ofVolume: volume.id).map(\.state)
            guard states.contains(.done), !states.contains(.running) else {
                throw ClaimError(
                    .busy, "quota is still counting the files of volume \(volume.name); try again")
            }
        }
        try await updateLimit(of: current(volume.name))
    }

    /// gd2 does the same within seconds of a resize or a start (ClaimLimits.swift).
    func updateLimit(of volume: VolumeInfo) async throws {
        guard volume.ownName(under: Key.quota) != nil, volume.hasQuota, volume.state == .started,
            let bytes = volume.capacity
        else { return }
        try await api.apply(.setLimit(id: volume.id, path: "/", bytes: bytes))
    }
}

package import Feature
package import GD2Error
package import GlusterModel
package import RESTAPI

/// Places the bricks of volumes that are requested by size, and enforces capacity limits.
package enum DevicePlanner {
    package static func plan(_ spec: SpaceRequest, _ core: any VolumeCore) async throws(GD2Error)
        -> SpacePlan
    {
        try await SpacePlanning(core: core).plan(spec)
    }

    /// `request` supplies only the name and the device filters.
    package static func capacity(
        for request: VolCreateReq, bricks: Int, dataBricks: Int, _ core: any VolumeCore
    ) async throws(GD2Error) -> CapacityInfo {
        var filter = DeviceFilter()
        filter.tags = try DeviceTags.valid(request.deviceTags ?? [])
        filter.needsSnapshots = request.snapshot == true
        if let kind = request.provisioner { filter.kind = try .named(kind, "provisioner") }
        try await filter.limit(peers: nil, zones: request.limitZones, without: (nil, nil), core)
        let inventory = try await DeviceInventory(core)
        var info = inventory.capacity(filter, bricks: bricks, dataBricks: dataBricks)
        guard let name = try? VolumeName(validating: request.name) else { return info }
        for limit in try await CapacityLimits(core).all where limit.covers(name) {
            info.available = min(
                info.available, limit.counting(inventory.volumes.values).availableBytes)
        }
        return info
    }

    package static func isLimited(_ name: String, _ core: any VolumeCore) async throws(GD2Error)
        -> Bool
    {
        guard let name = try? VolumeName(validating: name) else { return false }
        return try await CapacityLimits(core).all.contains { $0.covers(name) }
    }

    package static func admit(_ volume: Volume, as name: VolumeName, _ core: any VolumeCore)
        async throws(GD2Error)
    {
        guard let bytes = volume.topology.capacity else { return }
        let inventory = try await DeviceInventory(core)
        let isCounted = inventory.volumes[volume.name]?.id == volume.id
        let limits = try await CapacityLimits(core).all.filter {
            !isCounted || !$0.covers(volume.name)
        }
        try CapacityLimits(all: limits).check(name, gets: bytes, inventory)
    }
}

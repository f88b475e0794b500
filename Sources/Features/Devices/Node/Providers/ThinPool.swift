import Disks
import Feature
import FeatureModel
import GD2Error
import GlusterModel

/// A disk with a volume group and one thin pool; each brick has a thin volume with XFS
/// (lvmthin(7)).
struct ThinPool: DeviceProvider {
    static let pool = "pool"

    let node: any NodeTools

    /// The last two components of the mount point name the group and the volume.
    private func location(_ space: DeviceSpace) -> (group: VolumeGroup, volume: String) {
        let parts = space.directory.split(separator: "/").suffix(2).map(String.init)
        return (VolumeGroup(parts.first ?? "", on: node), parts.last ?? "")
    }

    func make(_ space: DeviceSpace) async throws(GD2Error) {
        let (group, volume) = location(space)
        if try await group.volumes()[volume] == nil {
            try await group.createThin(volume, bytes: space.bytes, in: Self.pool)
        } else {
            try await group.setActive(true, volume)
        }
        try await XFS(on: node).formatIfBlank(group.device(of: volume))
        try await run("/bin/mkdir", "-p", space.directory)
        try await mount(space)
        try await run("/bin/mkdir", "-p", space.brick)
    }

    func mount(_ space: DeviceSpace) async throws(GD2Error) {
        // Clones are mounted by the snapshot feature.
        guard space.directory.hasPrefix(Device.thinMounts), !space.isMounted else { return }
        let (group, volume) = location(space)
        try await group.setActive(true, volume)
        // discard returns freed blocks to the pool. nouuid is needed because clones share the UUID.
        try await run(
            "/bin/mount", "-t", "xfs", "-o", "noatime,nouuid,discard", group.device(of: volume),
            space.directory)
    }

    func fit(_ space: DeviceSpace) async throws(GD2Error) {
        let (group, volume) = location(space)
        // If the volume is missing, lvextend reports that.
        if try await group.volumes()[volume]?.bytes ?? 0 < space.bytes {
            try await group.extend(volume, to: space.bytes)
        }
        try await XFS(on: node).grow(space.directory)
    }

    func freeBytes(for space: DeviceSpace) async -> UInt64? {
        let pool = try? await location(space).group.volumes()[Self.pool]
        return pool.map { DeviceUsage($0).free }
    }

    func close(_ space: DeviceSpace) async throws(GD2Error) {
        if space.directory.hasPrefix(Device.thinMounts) { try await unmount(space) }
    }

    func remove(_ space: DeviceSpace) async throws(GD2Error) {
        try await unmount(space)
        let (group, volume) = location(space)
        try await group.remove(volume)
        try await removeDirectory(of: space)
    }

    // MARK: The disk

    /// Returns the group of a physical volume if this node created that group.
    func ownGroup(of disk: String) async throws(GD2Error) -> String? {
        let name = try await VolumeGroup.name(of: disk, on: node)
        return name.hasPrefix(groupPrefix) ? name : nil
    }

    private var groupPrefix: String { "gd2-\("\(node.peer)".prefix(8))-" }

    /// Erases `disk` unless it already has the volume group, and returns its thin pool.
    func prepare(_ disk: String, bytes: UInt64, group known: String?) async throws(GD2Error)
        -> LogicalVolume
    {
        let name =
            known ?? groupPrefix + String(UInt32.random(in: 0x1000_0000...0xffff_ffff), radix: 16)
        let group = VolumeGroup(name, on: node)
        if known == nil {
            // wipefs(8) refuses a disk that is mounted or otherwise in use.
            do { try await run("/sbin/wipefs", "--all", disk) } catch {
                throw GD2Error(.conflict, error.message)
            }
            try await group.create(on: disk)
        }
        // Use 0.5% for metadata, within LVM's limits. The rest of the unallocated 5% is for LVM's
        // spare metadata copy, and lets an administrator extend a full pool.
        let metadataMiB = min(max((bytes / 200) >> 20, 8), 15 << 10)
        if try await group.volumes()[Self.pool] == nil {
            try await group.createPool(Self.pool, percent: 95, metadataMiB: metadataMiB)
        }
        guard let pool = try await group.volumes()[Self.pool] else {
            throw GD2Error(
                .unavailable, "cannot find thin pool \(name)/\(Self.pool) after creating it")
        }
        if !pool.failsWhenFull { try await group.failWhenFull(Self.pool) }
        return pool
    }

    /// Removes the volume group, which must be empty.
    func release(_ group: String) async throws(GD2Error) {
        let all = try await VolumeGroup(group, on: node).volumes().values
        if let left = all.first(where: { $0.name != Self.pool }) {
            throw GD2Error(
                .conflict,
                "the device still has logical volume \(group)/\(left.name), which may belong to a "
                    + "snapshot; see glustercli snapshot list"
            )
        }
        if !all.isEmpty { try await VolumeGroup(group, on: node).destroy() }
        try await run("/bin/rm", "-df", Device.thinMounts + group)
    }
}

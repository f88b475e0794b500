import Disks
import Feature
import FeatureModel
import GD2Error

/// The mount point of a ZFS dataset. Each brick is a child dataset with a `refquota`.
struct DatasetProvider: DeviceProvider {
    let node: any NodeTools

    func make(_ space: DeviceSpace) async throws(GD2Error) {
        let (pool, parent) = try await device(space.device)
        try await pool.create(String(space.directory.split(separator: "/").last ?? ""), in: parent)
        try await fit(space)
        try await run("/bin/mkdir", "-p", space.brick)
    }

    func fit(_ space: DeviceSpace) async throws(GD2Error) {
        let pool = try await device(space.device).pool
        guard let dataset = try await pool.dataset(mountedAt: space.directory), dataset.isMounted
        else { throw GD2Error(.unavailable, "no ZFS dataset is mounted at \(space.directory)") }
        try await pool.limit(dataset.name, to: space.bytes)
    }

    func remove(_ space: DeviceSpace) async throws(GD2Error) {
        try await device(space.device).pool.remove(mountedAt: space.directory)
        try await removeDirectory(of: space)
    }

    /// Queries ZFS, because statvfs(3) excludes the space used by child datasets.
    func usage(of path: String) async throws(GD2Error) -> DeviceUsage {
        let (pool, dataset) = try await device(path)
        let (used, free) = try await pool.space(of: dataset)
        let percent = 100 * Double(used) / max(1, Double(used) + Double(free))
        return DeviceUsage(free: free, percent: Int(percent))
    }

    func hasSnapshots(_ path: String) async throws(GD2Error) -> Bool {
        let (pool, dataset) = try await device(path)
        return try await pool.snapshots().contains {
            $0.hasPrefix(dataset + "/") && $0.contains("@gd2-")
        }
    }

    func device(_ path: String) async throws(GD2Error) -> (pool: ZFSPool, dataset: String) {
        let dataset = try await ZFSDataset.containing(path, on: node).dataset
        guard dataset.mountPoint == path else {
            throw GD2Error(
                .invalid,
                "\(path) is not the mount point of a ZFS dataset with canmount=on (see zfs list)")
        }
        return (ZFSPool(dataset.pool, on: node), dataset.name)
    }
}

import Disks
import Feature
import FeatureModel
import GD2Error

extension CloneDataset {
    /// Properties that are not copied from the origin: a clone is not shared and reserves no space.
    private static let dropped: Set = ["sharenfs", "sharesmb", "reservation", "refreservation"]

    func make(from copy: String, _ node: any NodeTools) async throws(GD2Error) {
        let pool = ZFSPool(pool, on: node)
        guard let parts = DatasetCopy.parts(of: copy),
            let snapshot = try await pool.snapshot(named: parts.name)
        else { throw GD2Error(.notFound, "ZFS snapshot \(copy) is missing") }
        let origin = ZFSPool.holder(of: snapshot)
        let dataset = ZFSDataset.sibling(of: origin, name)
        if try await pool.datasets()[dataset] == nil {
            var properties = try await pool.ownProperties(of: origin).filter {
                !Self.dropped.contains($0.key)
            }
            properties["mountpoint"] = directory
            try await pool.clone(snapshot, as: dataset, properties)
        }
        try await pool.mount(dataset)
    }

    /// Mounts the dataset unless the administrator has changed its `canmount` or `mountpoint`.
    func mount(_ node: any NodeTools) async throws(GD2Error) {
        guard try await onDisk({ BrickDisk.Mount(at: directory) == nil }) else { return }
        let pool = ZFSPool(pool, on: node)
        guard let dataset = try await pool.dataset(mountedAt: directory) else { return }
        try await pool.mount(dataset.name)
    }

    /// Also succeeds if the dataset does not exist.
    func remove(_ node: any NodeTools) async throws(GD2Error) {
        try await ZFSPool(pool, on: node).remove(mountedAt: directory)
        _ = try? await node.output(of: "/bin/rmdir", [directory])
    }
}

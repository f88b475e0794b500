import Disks
import Feature
import FeatureModel
import GD2Error
import GlusterModel

/// A copy that is a ZFS snapshot of the brick's dataset. A restore replaces the dataset with a
/// clone, because a rollback would destroy all later snapshots and could not be undone.
struct DatasetCopy: BrickCopy {
    private let brick: Brick
    private let dataset: String
    private let name: String
    private let pool: ZFSPool

    /// Splits `POOL@NAME` (``Brick/copyName(of:on:)``). Returns nil for a path.
    static func parts(of copy: String) -> (pool: String, name: String)? {
        let parts = copy.split(separator: "@")
        return copy.hasPrefix("/") || parts.count != 2 ? nil : (String(parts[0]), String(parts[1]))
    }

    /// Returns the subset of `copies` that exist on ZFS. Lists each pool once.
    static func existing(_ copies: [String], _ node: any NodeTools) async throws(GD2Error)
        -> Set<String>
    {
        var found: Set<String> = []
        for pool in Set(copies.compactMap { parts(of: $0)?.pool }) {
            let snapshots = try await ZFSPool(pool, on: node).snapshots()
            found.formUnion(snapshots.map { pool + $0.drop { $0 != "@" } })
        }
        return found.intersection(copies)
    }

    init(of brick: Brick, _ snapshot: VolumeID, on disk: BrickDisk, node: any NodeTools) {
        (self.brick, dataset) = (brick, disk.name)
        name = brick.copyLabel(of: snapshot)
        pool = ZFSPool(disk.group, on: node)
    }

    func execute(_ work: CopyWork) async throws(GD2Error) {
        do {
            switch work {
            case .take: try await take()
            case .remove: try await pool.removeSnapshot(named: name)
            case .exchange(let restore): try await exchange(aside(restore))
            case .exchangeBack(let restore): try await exchangeBack(aside(restore))
            case .drop(let restore): try await pool.remove(aside(restore), successor: dataset)
            }
        } catch { throw GD2Error(error.code, "brick \(brick.path): \(error.message)") }
    }

    private func take() async throws(GD2Error) {
        do {
            try await pool.takeSnapshot(name, of: dataset)
        } catch {
            // An interrupted run may already have taken the snapshot. Clients are waiting, so
            // check for that only after a failure.
            guard (try? await pool.snapshot(named: name)) != nil else { throw error }
        }
    }

    /// Returns the temporary name of the replaced dataset, used until the restore is committed.
    private func aside(_ restore: VolumeID) -> String {
        ZFSDataset.sibling(of: dataset, "gd2-before-\(restore)-\(brick.index)")
    }

    private func exchange(_ aside: String) async throws(GD2Error) {
        if try await pool.datasets()[aside] == nil {
            _ = try await snapshot()
            try await pool.unmount(dataset)
            // Both datasets can have the same mount point.
            try await pool.disable(dataset)
            try await pool.rename(dataset, to: aside)
        }
        if try await pool.datasets()[dataset] == nil {
            try await pool.clone(snapshot(), as: dataset, pool.ownProperties(of: aside))
        }
        try await pool.mount(dataset)
    }

    private func exchangeBack(_ aside: String) async throws(GD2Error) {
        if try await pool.datasets()[aside] != nil {
            try await pool.remove(dataset)
            try await pool.rename(aside, to: dataset)
        }
        try await pool.mount(dataset)
    }

    private func snapshot() async throws(GD2Error) -> String {
        guard let snapshot = try await pool.snapshot(named: name) else {
            throw GD2Error(.notFound, "pool \(pool.name) has no snapshot \(name)")
        }
        return snapshot
    }
}

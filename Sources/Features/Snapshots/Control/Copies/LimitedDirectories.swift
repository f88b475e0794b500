import BrickFormat
import Feature
import FeatureModel
import GD2Error
import GlusterModel
import RESTAPI

/// Finds the quota limits that a restore drops, because their directories are not in the snapshot.
/// All other limits keep their current values, which the nodes apply to the restored bricks.
struct LimitedDirectories {
    /// Requests have a size limit.
    private static let pathsAtOnce = 300
    /// Each loss becomes an event, and a pool of claims can have thousands of limits.
    private static let namedMax = 10

    private let volume: Volume
    private let core: any VolumeCore
    /// The paths of the directories that have limits before the restore, by GFID.
    private var paths: [String: String] = [:]
    /// The GFIDs that the snapshot has. Nil on LVM and ZFS, whose copies are not mounted.
    private var kept: Set<String>?

    init(of volume: Volume, restoring snapshot: Snapshot, _ core: any VolumeCore)
        async throws(GD2Error)
    {
        self.volume = volume
        self.core = core
        guard volume.hasQuotaXattrs else { return }
        let limits = try await core.records(QuotaLimits.self, QuotaLimits.feature, of: volume)
        paths = limits.filter { !$0.value.isEmpty && $0.key != BrickDirectories.root }
            .mapValues(\.path)
        // The records of deleted directories stay in the store.
        if let current = await present(in: volume.topology, copy: nil) {
            paths = paths.filter { current.contains($0.key) }
        }
        if snapshot.disks == nil { kept = await present(in: snapshot.topology, copy: snapshot.id) }
    }

    var expectedLosses: [PendingChange] { losses(keeping: kept) }

    /// Reads the restored bricks.
    func actualLosses() async -> [PendingChange] {
        let found = await present(in: volume.topology, copy: nil)
        return losses(keeping: found ?? kept)
    }

    private func losses(keeping gfids: Set<String>?) -> [PendingChange] {
        let link = gfids == nil ? "if" : "because"
        let lost: [String] = paths.filter { gfids?.contains($0.key) != true }.values.sorted()
        func loss(_ name: String, _ place: String) -> PendingChange {
            var change = PendingChange.loss(
                of: "quota-limits/\(name)",
                "the quota limit on \(place) would be dropped \(link) the directory is not in the "
                    + "snapshot")
            change.effect = "lost"
            return change
        }
        let rest = lost.count - Self.namedMax
        guard rest > 1 else { return lost.map { loss($0, $0) } }
        let named: [PendingChange] = lost.prefix(Self.namedMax).map { loss($0, $0) }
        return named + [loss("*", "each of \(rest) more directories")]
    }

    /// Returns the GFIDs that the bricks or their copies have, or nil if a query fails. Every set
    /// has all directories, so the first set is enough.
    private func present(in topology: Topology, copy: VolumeID?) async -> Set<String>? {
        let gfids = Array(paths.keys)
        var found: Set<String> = []
        for brick in topology.bricks.prefix(topology.layout.bricksCount) {
            let root: String = copy.map { brick.copyPath(of: $0, on: nil) } ?? "\(brick.path)"
            for start in stride(from: 0, to: gfids.count, by: Self.pathsAtOnce) {
                let part = gfids[start...].prefix(Self.pathsAtOnce)
                let handles: [String] = part.map {
                    "\(root)/.glusterfs/\($0.prefix(2))/\($0.dropFirst(2).prefix(2))/\($0)"
                }
                let answers = await core.query(SnapshotCalls.missing, handles, on: [brick.peer])
                guard case .success(let missing) = answers[brick.peer] else { return nil }
                for (gfid, handle) in zip(part, handles) where !missing.contains(handle) {
                    found.insert(gfid)
                }
            }
        }
        return found
    }
}

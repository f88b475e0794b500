import EventLoops
import Feature
import FeatureModel
import GD2Error
import GlusterModel
import HostSystem
import NIOCore
import Processes
import StoreAPI
import StoreMirror
import Synchronization

/// Finds the bricks of a lost store for doctor. Each file system is searched once after it is
/// mounted, so a healthy node reads no disks here.
final class LabelHints: Sendable {
    private struct Findings {
        var searched: Set<String> = []
        var bricks: Set<BrickPath> = []
        var images: Set<String> = []
    }

    /// Nil while a search is running, so that a hung disk occupies only one thread.
    private let findings = Mutex<Findings?>(Findings())

    func find(_ state: ClusterState, former: [FormerVolume]) async throws(GD2Error) -> SalvageHints
    {
        let mounts = try MountPoints.current()
        let busy = GD2Error(.unavailable, "the disks are still being searched")
        guard let known = findings.withLock({ $0.take() }) else { throw busy }
        let hints = await blocking(within: LabelLimits.hintWait, on: LabelWriter.threads) {
            () -> SalvageHints in
            var updated = known
            let hints = Self.update(&updated, mounts, state, former)
            self.findings.withLock { [updated] in $0 = updated }
            return hints
        }
        guard let hints else { throw busy }
        return hints
    }

    private static func update(
        _ known: inout Findings, _ mounts: MountPoints, _ state: ClusterState,
        _ former: [FormerVolume]
    ) -> SalvageHints {
        for root in mounts.disks.subtracting(known.searched) {
            let walk = LabelWalk(root, mounts, limit: LabelLimits.hints)
            known.bricks.formUnion(walk.labels.keys)
            known.images.formUnion(walk.images)
        }
        known.searched = mounts.disks
        var hints = SalvageHints()
        for path in known.bricks {
            let directory = BrickDirectory(path: path)
            guard let label = try? directory.label(), label.brick.path == path,
                !directory.isRetired(label.brick.id), isLost(label, state),
                !former.contains(where: { $0.id == label.head.id })
            else {
                known.bricks.remove(path)
                continue
            }
            hints.volumes.insert(label.head.name)
        }
        guard state.volumes.isEmpty, former.isEmpty else {
            known.images = []
            return hints
        }
        known.images = known.images.filter {
            !mounts.all.contains($0) && FileStatus($0 + ".img") != nil
        }
        hints.hasUnmounted = !known.images.isEmpty || hasThinVolumes()
        return hints
    }

    /// A volume that disappears within one epoch was deleted.
    private static func isLost(_ label: BrickLabel, _ state: ClusterState) -> Bool {
        guard let identity = state.identity, state.volumes[label.head.id] == nil,
            !state.unreadableVolumes.contains(label.head.id)
        else { return false }
        return label.cluster != identity.cluster || label.version.epoch != identity.epoch
    }

    /// Whether a brick's thin volume is active but has no mount point on this system disk. Its
    /// device is named GROUP-VOLUME, with the hyphens in both names doubled.
    private static func hasThinVolumes() -> Bool {
        guard FileStatus(Device.thinMounts) == nil else { return false }
        return (directoryEntries("/sys/block") ?? []).contains { disk in
            guard disk.hasPrefix("dm-"),
                let bytes = ProcFile.contents(of: "/sys/block/\(disk)/dm/name")
            else { return false }
            let name = String(decoding: bytes, as: UTF8.self)
            return name.hasPrefix("gd2--") && name.contains("-brick--")
        }
    }
}

import Feature
import FeatureModel
import GD2Error
import GlusterModel

/// A brick's part of a snapshot, made by what the brick's disk offers for it. Each work may be
/// done again after a run that did not end.
protocol BrickCopy: Sendable {
    func carryOut(_ work: CopyWork) async throws(GD2Error)
}

enum CopyWork: Sendable {
    case take
    case remove
    /// Puts a copy of the copy in the brick's place, so that the snapshot stays. The brick waits
    /// aside until the restore is sure.
    case exchange(restore: VolumeID)
    case exchangeBack(restore: VolumeID)
    /// Removes what waits aside.
    case drop(restore: VolumeID)
}

extension Brick {
    /// `disk`: nil for a brick on btrfs.
    func copy(
        of snapshot: VolumeID, on disk: BrickDisk?, _ node: any NodeTools
    ) -> any BrickCopy {
        guard let disk else { return SubvolumeCopy(of: self, snapshot) }
        if disk.isZFS { return DatasetCopy(of: self, snapshot, on: disk, node: node) }
        return ThinCopy(of: self, snapshot, on: disk, node: node)
    }
}

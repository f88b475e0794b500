import Feature
import FeatureModel
import GD2Error
import GlusterModel

/// One brick's part of a snapshot, created with the snapshot mechanism of its disk. Every operation
/// can be repeated after an interrupted run.
protocol BrickCopy: Sendable {
    func execute(_ work: CopyWork) async throws(GD2Error)
}

enum CopyWork: Sendable {
    case take
    case remove
    /// Replaces the brick with a clone of the copy, so that the snapshot is preserved. The old
    /// brick is set aside until the restore is committed.
    case exchange(restore: VolumeID)
    case exchangeBack(restore: VolumeID)
    /// Removes the old brick that was set aside.
    case drop(restore: VolumeID)
}

extension Brick {
    /// `disk` is nil for a brick on btrfs.
    func copy(
        of snapshot: VolumeID, on disk: BrickDisk?, _ node: any NodeTools
    ) -> any BrickCopy {
        guard let disk else { return SubvolumeCopy(of: self, snapshot) }
        if disk.isZFS { return DatasetCopy(of: self, snapshot, on: disk, node: node) }
        return ThinCopy(of: self, snapshot, on: disk, node: node)
    }
}

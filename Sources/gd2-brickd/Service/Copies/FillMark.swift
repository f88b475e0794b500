import Glibc
import GlusterModel
import HostSystem

/// The record on a new brick's disk that its first heal has not finished. gd2-brickd sets it before
/// the brick starts, and gd2-rest's `FillWatcher` clears it.
struct FillMark {
    private let brick: BrickPath

    init(_ brick: BrickPath) { self.brick = brick }

    /// Nil if the disk is unreadable.
    var isSet: Bool? {
        guard logged("access", brick.unfilledFile, access(brick.unfilledFile, F_OK)) != 0 else {
            return true
        }
        return errno == ENOENT ? false : nil
    }

    /// True until the other bricks have recorded that this one is empty. Until then, the absence of
    /// accusations says nothing about it.
    var isUnannounced: Bool { Xattrs("\(brick)").has(BrickPath.emptyAttribute) || errno != ENODATA }

    func clear() {
        if !isUnannounced { logged("unlink", brick.unfilledFile, unlink(brick.unfilledFile)) }
    }
}

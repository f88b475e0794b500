import Disks
import GD2Error
import Glibc
import GlusterModel

/// A clone's brick on btrfs.
struct CloneSubvolume {
    private let brick: Subvolume
    /// The temporary location, used until the brick is ready.
    private let unfinished: Subvolume
    private let volume: VolumeID

    init(_ path: String, of volume: VolumeID) {
        self.volume = volume
        brick = Subvolume(path)
        unfinished = Subvolume("\(path).gd2-\(volume)")
    }

    func make(from copy: String, _ marks: CloneXattrs) throws(GD2Error) {
        if CloneXattrs.owner(of: brick.path) == volume { return }
        guard access(brick.path, F_OK) != 0 else {
            throw GD2Error(
                .conflict,
                "the path already exists; move it elsewhere, or choose another volume name")
        }
        guard Subvolume(copy).isThere else {
            throw GD2Error(.notFound, "snapshot data \(copy) is missing")
        }
        // An interrupted run may have left it behind.
        guard unfinished.remove() == 0 else { throw failed("remove \(unfinished.path)") }
        guard Subvolume(copy).copy(to: unfinished) == 0 else { throw failed("copy \(copy)") }
        try marks.put(on: unfinished.path)
        guard rename(unfinished.path, brick.path) == 0 else {
            throw failed("move the clone into place")
        }
    }

    func remove() throws(GD2Error) {
        guard unfinished.remove() == 0 else { throw failed("remove \(unfinished.path)") }
        guard CloneXattrs.owner(of: brick.path) == volume else { return }
        guard brick.remove() == 0 else { throw failed("remove \(brick.path)") }
    }

    private func failed(_ what: String) -> GD2Error {
        GD2Error(.unavailable, "cannot \(what): \(String(cString: strerror(errno)))")
    }
}

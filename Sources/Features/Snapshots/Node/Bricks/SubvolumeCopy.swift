import Disks
import FeatureModel
import GD2Error
import Glibc
import GlusterModel
import HostSystem

/// A copy that is a btrfs subvolume next to the brick.
struct SubvolumeCopy: BrickCopy {
    let brick: Subvolume
    let copy: Subvolume
    private let directory: String

    init(of brick: Brick, _ snapshot: VolumeID) {
        directory = brick.copyDirectory
        self.brick = Subvolume("\(brick.path)")
        copy = Subvolume(brick.copyPath(of: snapshot, on: nil))
    }

    func execute(_ work: CopyWork) async throws(GD2Error) {
        try await onDisk { () throws(GD2Error) in
            switch work {
            case .take: try take()
            case .remove: try remove()
            case .exchange(let restore): try exchange(for: restore)
            case .exchangeBack(let restore): try exchangeBack(for: restore)
            case .drop(let restore): try drop(for: restore)
            }
        }
    }

    /// Returns why a brick on btrfs does not support snapshots, or nil if it does.
    static func problem(of path: BrickPath) -> String? {
        let brick = Subvolume("\(path)")
        guard brick.isThere else { return "\(path) is a directory, not a btrfs subvolume" }
        guard brick.isInPlace else {
            return
                "\(path) is a mount point, but snapshots require the brick to be a btrfs "
                + "subvolume below the mount point"
        }
        return nil
    }

    /// An existing copy was created by an interrupted run for the same snapshot.
    private func take() throws(GD2Error) {
        if copy.isThere { return }
        // Deleting another volume's snapshot can remove the directory concurrently, so retry once.
        for isLast in [false, true] {
            guard mkdir(directory, 0o700) == 0 || errno == EEXIST else {
                throw failed("create \(directory)")
            }
            if brick.copy(to: copy) == 0 { return }
            if isLast || errno != ENOENT { throw failed("copy the brick to \(copy.path)") }
        }
    }

    private func remove() throws(GD2Error) {
        guard copy.remove() == 0 else { throw failed("remove \(copy.path)") }
        logged("rmdir", directory, rmdir(directory))
    }

    // MARK: Restore

    /// The temporary location of the old brick, used until the restore is committed.
    private func aside(_ restore: VolumeID) -> Subvolume {
        Subvolume("\(copy.path).before-\(restore)")
    }

    private func exchange(for restore: VolumeID) throws(GD2Error) {
        let old = aside(restore)
        if try !pathExists(old.path) {
            guard copy.isThere else {
                throw GD2Error(
                    .notFound, "brick \(brick.path): snapshot data \(copy.path) is missing")
            }
            guard rename(brick.path, old.path) == 0 else {
                throw failed("move the brick to \(old.path)")
            }
        }
        if !brick.isThere {
            guard copy.copy(to: brick) == 0 else {
                throw failed("restore the brick from \(copy.path)")
            }
        }
        try sync()
    }

    private func exchangeBack(for restore: VolumeID) throws(GD2Error) {
        let old = aside(restore)
        guard try pathExists(old.path) else { return }
        guard brick.remove() == 0 else { throw failed("remove the restored subvolume") }
        guard rename(old.path, brick.path) == 0 else { throw failed("move \(old.path) back") }
        try sync()
    }

    private func drop(for restore: VolumeID) throws(GD2Error) {
        let old = aside(restore)
        guard old.remove() == 0 else { throw failed("remove \(old.path)") }
    }

    private func sync() throws(GD2Error) {
        for path in [brick.path + "/..", directory] {
            let descriptor = open(path, O_RDONLY | O_DIRECTORY | O_CLOEXEC)
            guard descriptor >= 0 else { throw failed("open \(path)") }
            defer { close(descriptor) }
            guard fsync(descriptor) == 0 else { throw failed("sync \(path)") }
        }
    }

    private func failed(_ what: String) -> GD2Error {
        let why = String(cString: strerror(errno))
        return GD2Error(
            .unavailable, "brick \(brick.path): cannot \(what): \(why)")
    }
}

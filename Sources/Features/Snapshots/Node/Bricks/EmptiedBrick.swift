import CLinux
import Disks
import Feature
import FeatureModel
import GD2Error
import Glibc
import GlusterModel
import HostSystem

/// The part of a restore for a brick that has no copy. It works on any file system: the directory
/// is moved aside until the commit, and an empty one takes its place.
struct EmptiedBrick: BrickCopy {
    let path: String
    let volume: VolumeID
    let refill: SnapshotStep.Refill
    let node: any NodeTools

    func execute(_ work: CopyWork) async throws(GD2Error) {
        switch work {
        case .take, .remove: break
        case .exchange(let restore):
            try await onDisk { () throws(GD2Error) in try exchange(aside(restore)) }
            // The sandbox of gd2-brickd forbids chown(2) and the set-group-ID bit.
            for program in ["/bin/chown", "/bin/chmod"] {
                try await node.output(of: program, ["--reference=\(aside(restore))", path])
            }
        case .exchangeBack(let restore):
            let old = aside(restore)
            guard try await onDisk({ () throws(GD2Error) in try pathExists(old) }) else { return }
            try await remove(path)
            try await onDisk { () throws(GD2Error) in
                try require(rename(old, path) == 0)
                try sync()
            }
        case .drop(let restore): try await remove(aside(restore))
        }
    }

    private func aside(_ restore: VolumeID) -> String { "\(path).gd2-before-\(restore)" }

    static func validate(_ path: String, _ volume: VolumeID) throws(GD2Error) {
        // An unmounted disk would come back with the newer files.
        guard CloneXattrs.owner(of: path) == volume else {
            throw GD2Error(
                .conflict,
                "\(path) has a missing or incorrect volume ID; "
                    + "check that its disk is mounted, or replace the brick first")
        }
        guard gd2_is_mounted(path) == 0 else {
            throw GD2Error(
                .conflict,
                "brick \(path) is not in the snapshot and must be swapped for an empty "
                    + "directory, which is impossible because the brick is a mount point. "
                    + "Replace it with a brick below a mount point, then try again"
            )
        }
    }

    private func exchange(_ old: String) throws(GD2Error) {
        if try !pathExists(old) {
            try Self.validate(path, volume)
            try require(rename(path, old) == 0)
        }
        let made = Subvolume.isPossible(at: old) ? Subvolume(path).make() : mkdir(path, 0o755)
        try require(made == 0 || errno == EEXIST)
        // The unit's umask would leave the volume's root accessible only to root.
        try require(chmod(path, 0o755) == 0)
        try require(mkdir("\(path)/.glusterfs", 0o600) == 0 || errno == EEXIST)
        if refill == .heal {
            try require(Xattrs(path).set(BrickPath.emptyAttribute, to: volume.bytes))
        }
        // The ID comes last, because a brick without it does not start.
        try CloneXattrs(volume: volume, former: "", own: "").put(on: path)
        try sync()
    }

    private func remove(_ directory: String) async throws(GD2Error) {
        let isRemoved = try await onDisk { () throws(GD2Error) in
            Subvolume(directory).isThere && Subvolume(directory).remove() == 0
        }
        if !isRemoved {
            try await node.output(of: "/bin/rm", ["-rf", "--one-file-system", directory])
        }
    }

    private func sync() throws(GD2Error) {
        for directory in [path, path + "/.."] {
            let descriptor = open(directory, O_RDONLY | O_DIRECTORY | O_CLOEXEC)
            try require(descriptor >= 0)
            defer { close(descriptor) }
            try require(fsync(descriptor) == 0)
        }
    }

    private func require(_ succeeded: Bool) throws(GD2Error) {
        guard !succeeded else { return }
        let cause = String(cString: strerror(errno))
        throw GD2Error(.unavailable, "cannot replace brick directory \(path): \(cause)")
    }
}

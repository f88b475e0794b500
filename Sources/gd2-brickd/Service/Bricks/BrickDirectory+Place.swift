import GD2Error
import Glibc
import GlusterModel
import HostSystem

/// Detects overlapping bricks, including paths that alias through a symbolic link or a second
/// mount.
extension BrickDirectory {
    /// `others` are bricks of other volumes, and `siblings` are bricks of the same volume.
    /// Overlapping bricks would overwrite each other's files, so no flag skips this check.
    ///
    /// The disks of `others` are accessed only if this directory or a parent has a volume ID. There
    /// may be many of them, and a dead one must not block this check.
    func checkApart(from others: [BrickPath], _ siblings: [BrickPath]) throws(GD2Error) {
        let own = Place(path)
        // Purging the package deletes these directories (packaging/debian/gd2.postrm).
        for state in ["/var/lib/gd2", "/var/lib/glusterd/gd2"] where own.overlaps(state) {
            throw refusal(
                .invalid,
                "\(text) overlaps with gd2's state directory \(state); choose another directory")
        }
        let isInBrick = Self.marked(atOrAbove: own.path)
        for other in others
        where overlaps(other) || own.overlaps(other.description)
            || isInBrick && own.overlaps(Place(other))
        {
            throw refusal(of: other, "of another volume")
        }
        for other in siblings where own.overlaps(Place(other)) {
            throw refusal(of: other, "of the same volume")
        }
    }

    /// Whether ``checkApart(from:_:)`` needs `others`. `isNear` tells whether a path may overlap
    /// one of them.
    func needsOthers(_ isNear: (String) -> Bool) -> Bool {
        let real = Place(path).path
        return isNear(text) || isNear(real) || Self.marked(atOrAbove: real)
    }

    private func overlaps(_ other: BrickPath) -> Bool {
        path.contains(other) || other.contains(path)
    }

    private func refusal(of other: BrickPath, _ volume: String) -> GD2Error {
        refusal(
            .conflict,
            "\(text) overlaps with brick \(other) \(volume)"
                + (overlaps(other) ? "" : " through a symbolic link or a mount")
                + "; choose a separate directory")
    }

    private struct Place {
        /// The path with symbolic links resolved, or the original path if it cannot be resolved.
        let path: String
        private let inode: (device: UInt64, number: UInt64)?

        init(_ brick: BrickPath) {
            path = Self.real(brick.description)
            inode = FileStatus(path).map { ($0.device, $0.inode) }
        }

        func overlaps(_ other: String) -> Bool {
            path == other || path.hasPrefix(other + "/") || other.hasPrefix(path + "/")
        }

        func overlaps(_ other: Place) -> Bool {
            if overlaps(other.path) { return true }
            guard let inode, let found = other.inode else { return false }
            return inode == found
        }

        /// Resolves `path`. If it does not exist yet, resolves its parent instead.
        private static func real(_ path: String) -> String {
            if let found = logged("realpath", path, realpath(path, nil)) {
                defer { free(found) }
                return String(cString: found)
            }
            guard let slash = path.lastIndex(of: "/"), slash != path.startIndex,
                let found = realpath(String(path[..<slash]), nil)
            else { return path }
            defer { free(found) }
            return String(cString: found) + path[slash...]
        }
    }
}

import Glibc
import HostSystem

/// Operations on directory trees. Symbolic links are not followed.
enum FileTree {
    static func exists(_ path: String) -> Bool {
        if FileStatus(path, followsLinks: false) != nil { return true }
        logFailure(of: "lstat", path)
        return false
    }

    /// Removes `path` recursively, skipping anything that cannot be removed.
    static func remove(_ path: String) {
        // Most directories below a brick's .glusterfs are empty.
        if rmdir(path) == 0 || errno == ENOENT { return }
        guard errno != ENOTDIR else {
            logged("unlink", path, unlink(path))
            return
        }
        for name in directoryEntries(path) ?? [] { remove("\(path)/\(name)") }
        logged("rmdir", path, rmdir(path))
    }
}

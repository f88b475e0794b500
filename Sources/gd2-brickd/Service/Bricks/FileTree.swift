import Glibc
import HostSystem

/// Folders and what is in them. Links are not followed.
enum FileTree {
    static func exists(_ path: String) -> Bool {
        if FileStatus(path, followsLinks: false) != nil { return true }
        logFailure(of: "lstat", path)
        return false
    }

    /// Removes what is there as far as it can be removed.
    static func remove(_ path: String) {
        // Most folders below a brick's .glusterfs are empty.
        if rmdir(path) == 0 || errno == ENOENT { return }
        guard errno != ENOTDIR else {
            logged("unlink", path, unlink(path))
            return
        }
        for name in directoryEntries(path) ?? [] { remove("\(path)/\(name)") }
        logged("rmdir", path, rmdir(path))
    }
}

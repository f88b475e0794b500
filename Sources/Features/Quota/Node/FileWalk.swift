import GD2Error
import Glibc
import HostSystem

/// Looks up every file on a mounted brick, as glusterd does with `find . -exec stat`.
struct FileWalk {
    var directory: String
    /// Whether GlusterFS should remove the quota xattrs (marker.c, quota_xattr_cleaner).
    var removes: Bool

    private static let cleanup = "glusterfs.quota-xattr-cleanup"

    /// Names are bytes and may not be valid UTF-8. `progress` is called periodically with the
    /// count.
    /// Returns the paths below `directory` of the first and the last file that quota must count.
    @discardableResult
    func run(progress: (Int) -> Void) throws(GD2Error) -> [[UInt8]] {
        var samples: [[UInt8]] = []
        var waiting = [Array(directory.utf8)]
        var count = 1
        _ = try fileStatus(at: waiting[0])
        while let path = waiting.popLast() {
            guard let reader = DirectoryReader(bytes: path) else {
                try check(path)
                continue
            }
            for entry in reader {
                let child = path + [47] + entry.name
                let status = try fileStatus(at: child)
                if status.st_mode & S_IFMT == S_IFDIR { waiting.append(child) }
                // The sticky bit marks DHT's link files, which are not counted.
                if status.st_mode & (S_IFMT | S_ISVTX) == S_IFREG, status.st_size > 0 {
                    if samples.count == 2 { samples.removeLast() }
                    samples.append(Array(child.dropFirst(directory.utf8.count)))
                }
                count += 1
                if count.isMultiple(of: 1_000) { progress(count) }
            }
            if reader.hasFailed() { try check(path) }
        }
        progress(count)
        return samples
    }

    /// Returns the file's status, or all zeros if the file is gone.
    private func fileStatus(at path: [UInt8]) throws(GD2Error) -> stat {
        var status = stat()
        guard lstat(path + [0], &status) == 0 else {
            try check(path)
            return stat()
        }
        let xattrs = Xattrs(bytes: path, followsLinks: false)
        if removes, !xattrs.set(Self.cleanup, to: Array("1".utf8)) { try check(path) }
        return status
    }

    /// Ignores a file that was deleted during the walk. Any other error could leave files
    /// uncounted.
    private func check(_ path: [UInt8]) throws(GD2Error) {
        let code = errno
        guard ![ENOENT, ESTALE, ENOTDIR].contains(code) else { return }
        let name = String(decoding: path.dropFirst(directory.utf8.count), as: UTF8.self)
        throw GD2Error(
            .unavailable, "\(name.isEmpty ? "/" : name): \(String(cString: strerror(code)))")
    }
}

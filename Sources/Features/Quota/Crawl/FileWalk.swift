import CLinux
import GD2Error
import Glibc

/// Looks at each file below a mounted brick, as `find . -exec stat` does for glusterd.
struct FileWalk {
    var folder: String
    /// Whether GlusterFS is to remove what it noted for quota (marker.c, quota_xattr_cleaner).
    var removes: Bool

    private static let cleanup = "glusterfs.quota-xattr-cleanup"

    /// Names are bytes, and need not be text. `progress` gets the number of files now and then.
    /// Returns the path below `folder` of the first file that quota must count.
    @discardableResult
    func run(progress: (Int) -> Void) throws(GD2Error) -> [CChar]? {
        var first: [CChar]?
        var waiting = [folder.utf8CString.dropLast()[...].map(\.self)]
        var count = 1
        _ = try look(at: waiting[0])
        while let path = waiting.popLast() {
            guard let stream = opendir(path + [0]) else {
                try check(path)
                continue
            }
            defer { closedir(stream) }
            while true {
                errno = 0
                guard let entry = readdir(stream) else {
                    if errno != 0 { try check(path) }
                    break
                }
                let name = Self.name(entry)
                guard name != [46], name != [46, 46] else { continue }
                let child = path + [47] + name
                let status = try look(at: child)
                if status.st_mode & S_IFMT == S_IFDIR { waiting.append(child) }
                // The sticky bit marks DHT's link files, which are not counted.
                if first == nil, status.st_mode & (S_IFMT | S_ISVTX) == S_IFREG, status.st_size > 0
                {
                    first = Array(child.dropFirst(folder.utf8.count))
                }
                count += 1
                if count.isMultiple(of: 1_000) { progress(count) }
            }
        }
        progress(count)
        return first
    }

    private static func name(_ entry: UnsafeMutablePointer<dirent>) -> [CChar] {
        withUnsafePointer(to: &entry.pointee.d_name) { pointer in
            pointer.withMemoryRebound(to: CChar.self, capacity: Int(NAME_MAX) + 1) {
                Array(UnsafeBufferPointer(start: $0, count: strlen($0)))
            }
        }
    }

    /// Returns the file's status, or all zeros if the file is gone.
    private func look(at path: [CChar]) throws(GD2Error) -> stat {
        var status = stat()
        guard lstat(path + [0], &status) == 0 else {
            try check(path)
            return stat()
        }
        if removes, lsetxattr(path + [0], Self.cleanup, "1", 1, 0) != 0 { try check(path) }
        return status
    }

    /// A file may be removed meanwhile. Everything else may leave files uncounted.
    private func check(_ path: [CChar]) throws(GD2Error) {
        let code = errno
        guard ![ENOENT, ESTALE, ENOTDIR].contains(code) else { return }
        let name = Self.text(path.dropFirst(folder.utf8.count))
        throw GD2Error(
            .unavailable, "\(name.isEmpty ? "/" : name): \(String(cString: strerror(code)))")
    }

    static func text(_ path: ArraySlice<CChar>) -> String {
        String(decoding: path.map { UInt8(truncatingIfNeeded: $0) }, as: UTF8.self)
    }
}

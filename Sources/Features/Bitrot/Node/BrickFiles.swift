import Glibc
import GlusterModel
import HostSystem

/// Accesses a brick's files by GFID, at `.glusterfs/XX/YY/ID`.
struct BrickFiles {
    private let root: String

    /// Limits on the directories listed, the directories searched and the files checked, because a
    /// brick can have millions of files.
    private static let directoriesSeen = 4_096
    private static let directoriesSearched = 64
    private static let filesSearched = 256

    init(_ brick: BrickPath) { root = "\(brick)/.glusterfs" }

    /// Whether a sample of the newest files contains one that has no valid signature, although it
    /// was last written more than `seconds` ago.
    func hasUnsigned(afterSeconds seconds: Int) -> Bool {
        let latest = time(nil) - seconds
        return newestDirectories().lazy.flatMap { directory in
            Self.names(in: directory).map { "\(directory)/\($0)" }
        }.prefix(Self.filesSearched).contains { Self.isUnsigned($0, writtenBefore: latest) }
    }

    private func newestDirectories() -> ArraySlice<String> {
        var directories: [(path: String, changed: Int)] = []
        for first in Self.names(in: root).filter({ $0.utf8.count == 2 }).shuffled() {
            for second in Self.names(in: "\(root)/\(first)") {
                let path = "\(root)/\(first)/\(second)"
                guard let status = Self.status(of: path) else { continue }
                directories.append((path, status.st_mtim.tv_sec))
            }
            if directories.count >= Self.directoriesSeen { break }
        }
        return directories.sorted { $0.changed > $1.changed }.map(\.path).prefix(
            Self.directoriesSearched)
    }

    /// Directories, which are symbolic links here, and empty files are never signed.
    private static func isUnsigned(_ path: String, writtenBefore latest: Int) -> Bool {
        guard let status = status(of: path), status.st_mode & S_IFMT == S_IFREG,
            status.st_size > 0, status.st_mtim.tv_sec < latest,
            attribute("trusted.bit-rot.bad-file", of: path) == nil
        else { return false }
        // The version is at offset 0 of the version xattr and at offset 1 of the signature
        // (bit-rot-object-version.h).
        guard let signature = attribute("trusted.bit-rot.signature", of: path) else { return true }
        guard let version = attribute("trusted.bit-rot.version", of: path) else { return false }
        return !signature.dropFirst().starts(with: version.prefix(8))
    }

    private static func names(in directory: String) -> [String] {
        directoryEntries(directory) ?? []
    }

    private static func status(of path: String) -> stat? {
        var status = stat()
        return logged("lstat", path, lstat(path, &status)) == 0 ? status : nil
    }

    private static func attribute(_ name: String, of path: String) -> [UInt8]? {
        Xattrs(path).logging().read(name, atMost: 256)
    }
}

import CLinux
import FoundationEssentials
import GD2Error
import Glibc
import GlusterModel
import HostSystem

/// Turns a copy of another volume's brick into a brick of `volume`.
struct CloneMarks {
    private static let id = "trusted.glusterfs.volume-id"

    /// The kernel's limit of a list of names (XATTR_LIST_MAX).
    private static let namesMax = 65_536

    let volume: VolumeID
    /// What GlusterFS called the other volume, and calls this one.
    let former: String
    let own: String

    /// The volume that `folder` is a brick of.
    static func owner(of folder: String) -> VolumeID? {
        var bytes = [UInt8](repeating: 0, count: 16)
        guard logged("getxattr", folder, getxattr(folder, id, &bytes, bytes.count)) == bytes.count
        else { return nil }
        return VolumeID(bytes: bytes)
    }

    func put(on folder: String) throws(GD2Error) {
        if own != former { try renameNotes(in: "\(folder)/.glusterfs") }
        guard setxattr(folder, Self.id, volume.bytes, 16, 0) == 0 else {
            throw failed("mark it")
        }
    }

    private func failed(_ what: String) -> GD2Error {
        GD2Error(.unavailable, "gd2-brickd could not \(what): \(String(cString: strerror(errno)))")
    }

    /// Changes that other bricks lack are noted by the name of the volume. GlusterFS lists files
    /// with such notes by their ids (xlators/features/index).
    private func renameNotes(in internals: String) throws(GD2Error) {
        guard let names = directoryEntries("\(internals)/indices/xattrop") else {
            // Volumes without copies have none.
            if errno == ENOENT { return }
            throw failed("read which files need healing")
        }
        for name in names {
            guard name.utf8.count == 36, UUID(uuidString: name) != nil else { continue }
            try renameNotes(
                of: "\(internals)/\(name.prefix(2))/\(name.dropFirst(2).prefix(2))/\(name)")
        }
    }

    /// `file`: its hard link; for a directory, a symbolic link to it (posix-handle.c).
    private func renameNotes(of file: String) throws(GD2Error) {
        var status = stat()
        guard lstat(file, &status) == 0 else {
            // The index can outlive a file.
            if errno == ENOENT { return }
            throw failed("read \(file)")
        }
        let isDirectory = status.st_mode & S_IFMT == S_IFLNK && status.st_nlink == 1
        // A symbolic link of the volume has its own notes.
        let path = isDirectory ? "\(file)/." : file
        let prefix = "trusted.afr.\(former)-client-"
        var names = [CChar](repeating: 0, count: Self.namesMax)
        let count = llistxattr(path, &names, names.count)
        guard count >= 0 else {
            if errno == ENOENT { return }
            throw failed("read the attributes of \(path)")
        }
        for part in names[..<count].split(separator: 0) {
            let name = String(decoding: part.map(UInt8.init(truncatingIfNeeded:)), as: UTF8.self)
            guard name.hasPrefix(prefix) else { continue }
            var value = [UInt8](repeating: 0, count: 64)
            let size = lgetxattr(path, name, &value, value.count)
            let renamed = "trusted.afr.\(own)-client-\(name.dropFirst(prefix.count))"
            guard size > 0, lsetxattr(path, renamed, value, size, 0) == 0,
                lremovexattr(path, name) == 0
            else { throw failed("keep what \(path) needs of healing") }
        }
    }
}

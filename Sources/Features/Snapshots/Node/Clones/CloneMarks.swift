import FoundationEssentials
import GD2Error
import Glibc
import GlusterModel
import HostSystem

/// Turns a copy of another volume's brick into a brick of `volume`.
struct CloneMarks {
    private static let id = "trusted.glusterfs.volume-id"

    let volume: VolumeID
    /// What GlusterFS called the other volume, and calls this one.
    let former: String
    let own: String

    /// The volume that `folder` is a brick of.
    static func owner(of folder: String) -> VolumeID? {
        Xattrs(folder).logging().read(id, atMost: 16).flatMap { VolumeID(bytes: $0) }
    }

    func put(on folder: String) throws(GD2Error) {
        if own != former { try renameNotes(in: "\(folder)/.glusterfs") }
        guard Xattrs(folder).set(Self.id, to: volume.bytes) else { throw failed("mark it") }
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
        let xattrs = Xattrs(path, followsLinks: false)
        guard let names = xattrs.names() else {
            if errno == ENOENT { return }
            throw failed("read the attributes of \(path)")
        }
        for name in names where name.hasPrefix(prefix) {
            let renamed = "trusted.afr.\(own)-client-\(name.dropFirst(prefix.count))"
            guard let value = xattrs.read(name, atMost: 64), !value.isEmpty,
                xattrs.set(renamed, to: value), xattrs.remove(name)
            else { throw failed("keep what \(path) needs of healing") }
        }
    }
}

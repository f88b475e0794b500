import FoundationEssentials
import GD2Error
import Glibc
import GlusterModel
import HostSystem

/// Turns a copy of another volume's brick into a brick of `volume`.
struct CloneXattrs {
    private static let id = "trusted.glusterfs.volume-id"

    let volume: VolumeID
    /// The names that GlusterFS uses for the origin volume and for this volume.
    let former: String
    let own: String

    /// Returns the volume ID of the brick at `directory`.
    static func owner(of directory: String) -> VolumeID? {
        Xattrs(directory).logging().read(id, atMost: 16).flatMap { VolumeID(bytes: $0) }
    }

    func put(on directory: String) throws(GD2Error) {
        if own != former { try renameNotes(in: "\(directory)/.glusterfs") }
        guard Xattrs(directory).set(Self.id, to: volume.bytes) else {
            throw failed("set the volume ID")
        }
    }

    private func failed(_ what: String) -> GD2Error {
        GD2Error(.unavailable, "cannot \(what): \(String(cString: strerror(errno)))")
    }

    /// Renames the pending-heal xattrs, whose names contain the volume's name. GlusterFS indexes
    /// the files that have these xattrs by GFID (xlators/features/index).
    private func renameNotes(in internals: String) throws(GD2Error) {
        guard let names = directoryEntries("\(internals)/indices/xattrop") else {
            // Volumes without replicas have no index.
            if errno == ENOENT { return }
            throw failed("read the heal index")
        }
        for name in names {
            guard name.utf8.count == 36, UUID(uuidString: name) != nil else { continue }
            try renameNotes(
                of: "\(internals)/\(name.prefix(2))/\(name.dropFirst(2).prefix(2))/\(name)")
        }
    }

    /// `file` is the GFID handle: a hard link to a file, or a symbolic link to a directory
    /// (posix-handle.c).
    private func renameNotes(of file: String) throws(GD2Error) {
        var status = stat()
        guard lstat(file, &status) == 0 else {
            // The index can outlive a file.
            if errno == ENOENT { return }
            throw failed("read \(file)")
        }
        let isDirectory = status.st_mode & S_IFMT == S_IFLNK && status.st_nlink == 1
        // A symbolic link in the volume has its own xattrs, so it must not be followed.
        let path = isDirectory ? "\(file)/." : file
        let prefix = "trusted.afr.\(former)-client-"
        let xattrs = Xattrs(path, followsLinks: false)
        guard let names = xattrs.names() else {
            if errno == ENOENT { return }
            throw failed("read the attributes of \(path)")
        }
        for name in names where name.hasPrefix(prefix) {
            let renamed = "trusted.afr.\(own)-client-\(name.dropFirst(prefix.count))"
            // Zero counters from an earlier name must not overwrite a pending heal.
            guard let value = xattrs.read(name, atMost: 64), !value.isEmpty,
                value.allSatisfy({ $0 == 0 }) || xattrs.set(renamed, to: value), xattrs.remove(name)
            else { throw failed("rename the pending-heal attributes of \(path)") }
        }
    }
}

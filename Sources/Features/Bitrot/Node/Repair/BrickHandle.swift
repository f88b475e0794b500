import BrickFormat
import GD2Error
import Glibc
import GlusterModel
import HostSystem

/// A regular file on a brick, accessed by its GFID. All methods block on the disk.
struct BrickHandle: Sendable {
    let brick: BrickPath
    let gfid: String

    /// Throws unless `gfid` is a UUID in GlusterFS's format, because it becomes part of paths.
    init(_ gfid: String, on brick: BrickPath) throws(GD2Error) {
        guard VolumeID(gfid)?.description == gfid else {
            throw GD2Error(.invalid, "invalid GFID \"\(gfid.prefix(50))\": expected a UUID")
        }
        (self.brick, self.gfid) = (brick, gfid)
    }

    /// The hard link that GlusterFS keeps for each file.
    var path: String {
        "\(brick)/.glusterfs/\(gfid.prefix(2))/\(gfid.dropFirst(2).prefix(2))/\(gfid)"
    }

    /// The bitrot stub lists corrupted files here (bit-rot-stub-helpers.c, `br_stub_add`).
    static func quarantine(of brick: BrickPath) -> String { "\(brick)/.glusterfs/quarantine" }

    /// Returns the GFIDs of the brick's corrupted files. The quarantine can also list files that
    /// have since been deleted or replaced.
    static func corrupted(on brick: BrickPath) throws(GD2Error) -> [String] {
        guard let entries = directoryEntries(quarantine(of: brick)) else {
            guard errno == ENOENT else { throw failure("read", quarantine(of: brick)) }
            return []
        }
        var found: [String] = []
        for entry in entries {
            guard let handle = try? BrickHandle(entry, on: brick) else { continue }
            if try handle.isMarkedCorrupted() { found.append(entry) }
        }
        return found
    }

    func isMarkedCorrupted() throws(GD2Error) -> Bool {
        try attribute("trusted.bit-rot.bad-file") != nil
    }

    /// Returns the SHA-256 checksum in the signature, or nil if the file was written after it was
    /// signed. A signature has a type, a version and the checksum (bit-rot-object-version.h).
    func currentChecksum() throws(GD2Error) -> [UInt8]? {
        guard let signature = try attribute("trusted.bit-rot.signature"),
            let version = try attribute("trusted.bit-rot.version"), signature.count == 41,
            signature[0] == 1, signature[1..<9].elementsEqual(version.prefix(8))
        else { return nil }
        return Array(signature[9...])
    }

    /// Returns the file's paths in the volume, sorted. Omits names that GlusterFS has not recorded
    /// (posix-gfid-path.c) or that are not UTF-8.
    func names() -> [String] {
        var directories = FileNames(brick)
        let file = FileStatus(path, followsLinks: false)
        var found: Set<String> = []
        for link in directories.attributes("trusted.gfid2path.", of: gfid).values
        where link.count > 37 {
            let parent = String(decoding: link.prefix(36), as: UTF8.self)
            guard VolumeID(parent) != nil, let directory = directories.path(of: parent),
                let name = VolumePath(
                    directory + "/" + String(decoding: link.dropFirst(37), as: UTF8.self)),
                FileStatus("\(brick)\(name)", followsLinks: false) == file
            else { continue }
            found.insert("\(name)")
        }
        return found.sorted()
    }

    /// Returns nil if the attribute or the file does not exist.
    func attribute(_ name: String) throws(GD2Error) -> [UInt8]? {
        try Self.attribute(name, of: path)
    }

    static func attribute(_ name: String, of path: String) throws(GD2Error) -> [UInt8]? {
        if let value = Xattrs(path, followsLinks: false).read(name, atMost: 256) { return value }
        guard errno == ENODATA || errno == ENOENT else { throw failure("read", path) }
        return nil
    }

    /// Returns the error of the last system call.
    static func failure(_ verb: String, _ path: @autoclosure () -> String) -> GD2Error {
        let cause = String(cString: strerror(errno))
        return GD2Error(.unavailable, "cannot \(verb) \(path()): \(cause)")
    }
}

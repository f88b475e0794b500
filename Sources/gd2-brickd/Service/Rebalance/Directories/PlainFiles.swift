import CoreFoundation
import Feature
import FoundationEssentials
import GD2Error
import Glibc
import GlusterModel
import HostSystem

/// A list of the files that have no ACL although their directory has a default ACL.
///
/// A migration creates a new file, which inherits the default ACL. DHT overwrites that
/// only if the original has an ACL (dht-rebalance.c, `dht_migrate_file`). The list is written
/// before the migration, and is used afterwards to remove the inherited ACLs.
struct PlainFiles: Sendable, Codable {
    /// One line of the list.
    private struct Entry: Codable {
        var brick: BrickPath
        /// The GFID, which survives a rename.
        var id: String
        var inherited: Data
    }

    static let call = MountCall<PlainFiles, Bool>("layout.remove-inherited-acls")
    static let work = MountedWork(call) { files, path throws(GD2Error) in
        try files.volume.use(at: path, files.removeInheritedACLs)
        return true
    }

    var volume: MountedVolume
    var list: String

    /// Adds the files of one directory, which is `local` on the brick.
    func record(in local: PinnedFile, of brick: BrickPath, mounted: PinnedFile) throws {
        guard let defaults = try local.attribute(PosixACL.defaults),
            PosixACL.inherited(from: defaults, mode: 0) != nil
        else { return }
        var lines: [UInt8] = []
        try local.forEachEntry { entry in
            MountedVolume.noteProgress()
            guard let id = try Self.plainFile(entry.name, in: local)?.file.gfid(),
                let mode = try Self.plainFile(entry.name, in: mounted)?.mode,
                let acl = PosixACL.inherited(from: defaults, mode: mode)
            else { return }
            let line = Entry(brick: brick, id: id, inherited: Data(acl))
            // The newline comes first, so that it ends a line that a crash has cut short.
            lines.append(UInt8(ascii: "\n"))
            lines += try JSONEncoder().encode(line)
            guard lines.count > RebalanceLimits.listBufferBytes else { return }
            try append(lines)
            lines = []
        }
        if !lines.isEmpty { try append(lines) }
    }

    private func append(_ lines: [UInt8]) throws {
        do { try DurableFile.append(list, lines) } catch {
            guard error.code == ENOENT else { throw error }
            try DurableFile.replace(list, with: lines)
        }
    }

    private func removeInheritedACLs(on mount: PinnedFile) throws {
        guard let stream = fopen(list, "re") else { throw FileError(list, "open", errno) }
        var (line, capacity) = (UnsafeMutablePointer<CChar>?.none, 0)
        defer {
            free(line)
            fclose(stream)
        }
        var failure: (any Error)?
        while case let count = getline(&line, &capacity, stream), count > 0, let line {
            MountedVolume.noteProgress()
            let json = Data(bytes: line, count: count)
            guard let entry = try? JSONDecoder().decode(Entry.self, from: json) else { continue }
            do { try restore(entry, on: mount) } catch let error as FileError where error.isGone {
            } catch { failure = error }
        }
        if let failure { throw failure }
        guard ferror(stream) == 0 else { throw FileError(list, "read", errno) }
    }

    /// Leaves a file alone if it has not moved, or if a user has changed its ACL or mode.
    private func restore(_ entry: Entry, on mount: PinnedFile) throws {
        let id = entry.id
        let handle = "\(entry.brick)/.glusterfs/\(id.prefix(2))/\(id.dropFirst(2).prefix(2))/\(id)"
        var local = stat()
        guard lstat(handle, &local) != 0 || !Self.isDataFile(local),
            let file = try mount.child(Array(".gfid/\(id)".utf8), isDirectory: false),
            try file.attribute(PosixACL.access) == Array(entry.inherited)
        else { return }
        try file.set(PosixACL.access, to: nil)
    }

    private static func plainFile(_ name: PinnedFile.Name, in directory: PinnedFile) throws
        -> (file: PinnedFile, mode: UInt32)?
    {
        do throws(FileError) {
            guard let file = try directory.child(name, isDirectory: false) else { return nil }
            let status = try file.status()
            guard isDataFile(status), try file.attribute(PosixACL.access) == nil else { return nil }
            return (file, status.st_mode)
        } catch {
            // A file in split-brain gives EIO, and does not migrate.
            guard error.isGone || error.code == EIO else { throw error }
            return nil
        }
    }

    /// DHT's link to another set has only the sticky bit.
    private static func isDataFile(_ status: stat) -> Bool {
        ![S_IFDIR, S_IFLNK].contains(status.st_mode & S_IFMT) && status.st_mode & 0o7777 != 0o1000
    }
}

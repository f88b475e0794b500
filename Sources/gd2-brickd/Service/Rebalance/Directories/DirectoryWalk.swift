import CoreFoundation
import Feature
import GD2Error
import Glibc
import GlusterModel
import HostSystem
import VolumeData

/// Looks up the directories of this node's bricks on a mount, which creates them on every set, and
/// corrects the ACLs of the new copies (docs/internals/growth.md).
struct DirectoryWalk: Sendable, Codable {
    struct Position: Hashable, Sendable, Codable {
        var brick = 0
        var bucket = 0
        var directories = 0
        /// A directory that gave an I/O error.
        var unreadable: String?
        var isFinished = false
    }

    static let call = MountCall<DirectoryWalk, Position>("layout.walk")
    static let work = MountedWork(call) { walk, path throws(GD2Error) in
        try walk.volume.use(at: path, walk.advance)
    }

    var volume: MountedVolume
    /// By index.
    var bricks: [Int: BrickPath]
    var start: Position
    /// If false, only the directories whose attributes need correcting are looked up.
    var visitsAll: Bool
    /// Set if files are about to migrate.
    var plainFiles: PlainFiles?

    /// Whether a copy of the directory on another set can get other ACLs than the original. The
    /// brick replaces the ACLs in DHT's mkdir with inherited ones (posix-acl.c,
    /// `posix_acl_inherit_dir`), and the parent's copy may have inherited its own in the same way.
    static func losesACLs(_ directory: BrickDirectories.Directory, below root: PinnedFile) throws
        -> Bool
    {
        var (ancestor, inheritable) = (PinnedFile?.some(root), Set<[UInt8]>())
        for name in directory.names {
            if let acl = try ancestor?.attribute(PosixACL.defaults) { inheritable.insert(acl) }
            ancestor = try ancestor?.child(name)
        }
        let file = directory.file
        return try inheritable.contains { acl in
            try file.attribute(PosixACL.defaults) != acl
                || file.attribute(PosixACL.access)
                    != PosixACL.inherited(from: acl, mode: file.status().st_mode)
        }
    }

    private func advance(on mount: PinnedFile) throws -> Position {
        let deadline = ContinuousClock.now + RebalanceLimits.walkTurn
        var position = start
        if start == Position() { try copyAttributes(ofRoot: mount) }
        for (index, path) in bricks.sorted(by: { $0.key < $1.key }) where index >= start.brick {
            let brick = try BrickDirectories(path)
            if index != position.brick { (position.brick, position.bucket) = (index, 0) }
            if position.bucket == 0 {
                try plainFiles?.record(in: brick.root, of: path, mounted: mount)
            }
            position.bucket = try brick.visitBuckets(from: position.bucket) { bucket in
                MountedVolume.noteProgress()
                try brick.forEach(in: bucket) { directory in
                    do { try visit(directory, of: brick, at: path, on: mount) } catch {
                        // One split-brain must not keep all other files from migrating.
                        guard (error as? FileError)?.code == EIO else { throw error }
                        position.unreadable = String(directory.path.prefix(1_024))
                    }
                    position.directories += 1
                }
                return .now < deadline
            }
            guard position.bucket == MDSCalls.buckets else { return position }
        }
        position.isFinished = true
        return position
    }

    private func visit(
        _ directory: BrickDirectories.Directory, of brick: BrickDirectories, at path: BrickPath,
        on mount: PinnedFile
    ) throws {
        let isMDS = try directory.file.isMDS()
        let losesACLs = try isMDS && Self.losesACLs(directory, below: brick.root)
        let others = isMDS ? try directory.file.attributeNames().filter(Self.isForeign) : []
        guard visitsAll || losesACLs || !others.isEmpty,
            let mounted = try mount.directory(at: directory.names)
        else { return }
        // The local replica may be stale. DHT reads these attributes from the MDS and writes them
        // to all sets (dht-common.c, `dht_getxattr`).
        for name in losesACLs ? [PosixACL.defaults, PosixACL.access] : [] {
            try mounted.set(name, to: mounted.attribute(name))
        }
        try spread(others, of: mounted)
        try plainFiles?.record(in: directory.file, of: path, mounted: mounted)
    }

    /// DHT never copies the root's attributes to an added set. The root's MDS is the first set.
    private func copyAttributes(ofRoot root: PinnedFile) throws {
        let names = try root.attributeNames()
        for name in [PosixACL.access, PosixACL.defaults] + names.filter({ $0.hasPrefix("user.") }) {
            if let value = try root.attribute(name) { try root.set(name, to: value) }
        }
        try spread(names.filter(Self.isForeign), of: root)
    }

    /// Adds attributes to the sets that do not have them.
    private func spread(_ names: [String], of directory: PinnedFile) throws {
        for name in names {
            guard let value = try directory.attribute(name) else { continue }
            try directory.set(name, to: value, mode: .create)
        }
    }

    /// Whether an attribute belongs to an application, such as Samba's `security.NTACL`, but is not
    /// among those that DHT copies (common-utils.c, `xattrs_to_heal`).
    private static func isForeign(_ name: String) -> Bool {
        if name.hasPrefix("security.") { return name != "security.selinux" }
        let own = [
            "gluster", "gfid", "pgfid", "afr.", "ec.", "gfs.", "bit-rot.", "distribute.", "tier",
            "io-stats", "add-brick", "replace-brick", "gd2.", "SGI_",
        ]
        return name.hasPrefix("trusted.") && !own.contains { name.hasPrefix("trusted.\($0)") }
    }
}

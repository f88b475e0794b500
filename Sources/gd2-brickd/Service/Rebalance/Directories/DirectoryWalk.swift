import CoreFoundation
import Feature
import GD2Error
import Glibc
import GlusterModel
import HostSystem
import VolumeData

/// Looks up the directories of this node's bricks on a mount, which creates them on every set, and
/// corrects their ACLs and modes (docs/internals/growth.md).
struct DirectoryWalk: Sendable, Codable {
    struct Position: Hashable, Sendable, Codable {
        var brick = 0
        var bucket = 0
        var directories = 0
        /// A directory that gave an I/O error.
        var unreadable: String?
        /// Descriptions of some directories whose mode may still be damaged.
        var doubtful: [String] = []
        /// Unix time.
        var beganSeconds = 0
        var needsCheck = false
        /// True in the second pass, which covers what other clients have done during the first.
        var isChecking = false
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
    /// Nil if an earlier walk has already copied the directories whose modes were at risk.
    var modes: SavedModes?
    /// Set if files are about to migrate.
    var plainFiles: PlainFiles?
    /// During a refill, the bricks that have kept their directories. These replace the MDS, which
    /// may have been the emptied brick.
    var survivors: Set<BrickPath> = []

    /// Whether a copy of the directory on another set can get other ACLs than the original. The
    /// brick replaces the ACLs in DHT's mkdir with inherited ones (posix-acl.c,
    /// `posix_acl_inherit_dir`), and the parent's copy may have inherited its own in the same way.
    static func losesACLs(_ directory: BrickDirectories.Directory, below root: PinnedFile) throws
        -> Bool
    {
        let file = directory.file
        return try inheritableACLs(directory, below: root).contains { acl in
            try file.attribute(PosixACL.defaults) != acl
                || file.attribute(PosixACL.access)
                    != PosixACL.inherited(from: acl, mode: file.status().st_mode)
        }
    }

    private static func inheritableACLs(
        _ directory: BrickDirectories.Directory, below root: PinnedFile
    ) throws -> Set<[UInt8]> {
        var inheritable = Set<[UInt8]>()
        try root.forEachAncestor(of: directory.names) { ancestor in
            if let acl = try ancestor.attribute(PosixACL.defaults) { inheritable.insert(acl) }
        }
        return inheritable
    }

    private func advance(on mount: PinnedFile) throws -> Position {
        let deadline = ContinuousClock.now + RebalanceLimits.walkTurn
        var position = start
        if start == Position() {
            position.beganSeconds = time(nil)
            if let path = bricks.sorted(by: { $0.key < $1.key }).map(\.value)
                .first(where: survivors.contains)
            {
                let root = try BrickDirectories(path).root
                let acls = [PosixACL.access, PosixACL.defaults]
                try restore(acls + Self.ownAttributes(of: root), of: mount, from: root)
            }
            try copyAttributes(ofRoot: mount)
        }
        for (index, path) in bricks.sorted(by: { $0.key < $1.key }) where index >= start.brick {
            let brick = try BrickDirectories(path)
            let earlier = try bricks.filter { $0.key < index }.map {
                try BrickDirectories($0.value)
            }
            if index != position.brick { (position.brick, position.bucket) = (index, 0) }
            if position.bucket == 0, !start.isChecking {
                try plainFiles?.record(in: brick.root, of: path, mounted: mount)
            }
            position.bucket = try brick.visitBuckets(from: position.bucket) { bucket in
                MountedVolume.noteProgress()
                try brick.forEach(in: bucket) { directory in
                    do {
                        if !start.isChecking || brick.isLinked(directory, since: start.beganSeconds)
                        {
                            position.directories += 1
                            try visit(directory, of: brick, at: path, after: earlier, on: mount)
                        }
                        if start.isChecking {
                            try check(directory, of: brick, on: mount, &position)
                        } else if !position.needsCheck {
                            position.needsCheck =
                                try ModeRecord(storedIn: brick.attributes(of: directory))?.isAtRisk
                                == true
                                || Self.losesACLs(directory, below: brick.root)
                        }
                    } catch {
                        // One split-brain must not keep all other files from migrating.
                        guard (error as? FileError)?.code == EIO else { throw error }
                        position.unreadable = String(directory.path.prefix(1_024))
                    }
                }
                return .now < deadline
            }
            guard position.bucket == MDSCalls.buckets else { return position }
        }
        position.isFinished = start.isChecking || !position.needsCheck
        (position.brick, position.bucket, position.isChecking) = (0, 0, true)
        return position
    }

    private func visit(
        _ directory: BrickDirectories.Directory, of brick: BrickDirectories, at path: BrickPath,
        after earlier: [BrickDirectories], on mount: PinnedFile
    ) throws {
        try modes?.restore(directory, of: brick, on: mount)
        if survivors.contains(path), !(try directory.file.isMDS()) {
            try refill(directory, of: brick, on: mount)
        }
        // A node with several bricks has several copies of each directory.
        let isNew = try !earlier.contains { try $0.directory(directory.id) != nil }
        let isMDS =
            try directory.file.isMDS()
            && !earlier.contains { try $0.directory(directory.id)?.file.isMDS() == true }
        let isAtRisk =
            isMDS && ModeRecord(storedIn: brick.attributes(of: directory))?.isAtRisk == true
        let hasPlainFiles =
            try plainFiles != nil && directory.file.attribute(PosixACL.defaults) != nil
        let losesACLs = try isMDS && Self.losesACLs(directory, below: brick.root)
        let others = isMDS ? try directory.file.attributeNames().filter(Self.isForeign) : []
        guard visitsAll && isNew || isAtRisk || hasPlainFiles || losesACLs || !others.isEmpty,
            let mounted = try mount.directory(at: directory.names)
        else { return }
        // The lookup has also copied the ancestors, perhaps at the same time as another node.
        var depth = 0
        try brick.root.forEachAncestor(of: directory.names) { file in
            defer { depth += 1 }
            guard depth > 0, let id = try file.gfid() else { return }
            let names = Array(directory.names.prefix(depth))
            try modes?.restore(.init(id: id, names: names, file: file), of: brick, on: mount)
        }
        try modes?.restore(directory, of: brick, on: mount)
        // The local replica may be stale. DHT reads these attributes from the MDS and writes them
        // to all sets (dht-common.c, `dht_getxattr`).
        for name in losesACLs ? [PosixACL.defaults, PosixACL.access] : [] {
            try mounted.set(name, to: mounted.attribute(name))
        }
        try spread(others, of: mounted)
        try plainFiles?.record(in: directory.file, of: path, mounted: mounted)
    }

    /// If the MDS was emptied, its new copy has inherited its ACLs and has no other attributes.
    private func refill(
        _ directory: BrickDirectories.Directory, of brick: BrickDirectories, on mount: PinnedFile
    ) throws {
        let names = try Self.ownAttributes(of: directory.file)
        let losesACLs = try Self.losesACLs(directory, below: brick.root)
        // The lookup can overwrite them.
        let acls = try [PosixACL.defaults, PosixACL.access].map {
            ($0, try directory.file.attribute($0))
        }
        guard losesACLs || !names.isEmpty, let mounted = try mount.directory(at: directory.names)
        else { return }
        if losesACLs, let found = try mounted.attribute(PosixACL.defaults),
            try Self.inheritableACLs(directory, below: brick.root).contains(found)
        {
            for (name, value) in acls { try mounted.set(name, to: value) }
        }
        try restore(names, of: mounted, from: directory.file)
    }

    /// Writes attributes to all sets. The local copy supplies those that the mount does not show.
    private func restore(_ names: [String], of mounted: PinnedFile, from copy: PinnedFile) throws {
        for name in names {
            guard let value = try mounted.attribute(name) ?? copy.attribute(name) else { continue }
            try mounted.set(name, to: value)
        }
    }

    private static func ownAttributes(of file: PinnedFile) throws -> [String] {
        try file.attributeNames().filter { $0.hasPrefix("user.") || isForeign($0) }
    }

    private func check(
        _ directory: BrickDirectories.Directory, of brick: BrickDirectories, on mount: PinnedFile,
        _ position: inout Position
    ) throws {
        let link = brick.attributes(of: directory)
        guard var saved = ModeRecord(storedIn: link), saved.isAtRisk else { return }
        try modes?.restore(directory, of: brick, on: mount)
        let verdict = try modes?.verdict(on: directory, of: brick) ?? .intact
        if verdict != .intact, position.doubtful.count < RebalanceLimits.resetSample {
            position.doubtful.append(
                "\(directory.path.prefix(256)) had mode \(String(saved.mode, radix: 8)) "
                    + "and group \(saved.group)")
        }
        // A newer record belongs to the next walk.
        if verdict != .damaged, saved.takenSeconds <= start.beganSeconds {
            saved.isAtRisk = false
            saved.store(in: link)
        }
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

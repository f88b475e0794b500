import Disks
import GD2Error
import Glibc
import GlusterModel
import HostSystem
import Transaction

/// A brick's directory. Runs GD2's checks on it, and sets and removes the xattrs that make it a
/// brick.
struct BrickDirectory: Sendable {
    let path: BrickPath
    private static let volumeID = "trusted.glusterfs.volume-id"
    static let gfid = "trusted.gfid"
    private static let testName = "trusted.glusterfs.test"
    /// The volume that this directory was created for. Rolling back that change may remove the
    /// directory.
    private static let madeFor = "trusted.gd2.made-for"
    /// The volume ID that ``mark(_:)`` overwrote.
    private static let previousID = "trusted.gd2.previous-volume-id"
    /// The name prefix of a `.glusterfs` directory that is being removed.
    static let removed = ".gd2-removed-"

    var text: String { path.description }
    var internals: String { text + "/.glusterfs" }
    var xattrs: Xattrs { Xattrs(text) }

    /// Runs the checks in GD2's order. `others` are this node's bricks of other volumes, and
    /// `siblings` are its bricks of the same volume.
    func check(
        _ flags: BrickFlags, volume: VolumeID, others: [BrickPath], siblings: [BrickPath] = []
    ) throws(GD2Error) {
        if try isMissing(flags) { try make(for: volume) }
        try checkPlace(flags)
        try checkXattrs()
        try checkUse(flags, volume)
        try checkApart(from: others, siblings)
    }

    /// Runs the same checks without changing anything. A missing directory's xattr support can only
    /// be tested once it is created.
    func examine(
        _ flags: BrickFlags, volume: VolumeID, others: [BrickPath], siblings: [BrickPath] = []
    ) throws(GD2Error) {
        if try isMissing(flags) {
            guard access(parent, W_OK | X_OK) == 0 else {
                throw refusal(.invalid, "\(text) cannot be created: \(errorText())")
            }
            if !flags.allowRootDirectory && !flags.force { try checkNotOnRoot(parent) }
        } else {
            try checkPlace(flags)
            let hasXattrs = xattrs.read(Self.testName, atMost: 1) != nil || errno == ENODATA
            guard hasXattrs, access(text, W_OK) == 0 else {
                throw refusal(
                    .invalid, "\(text) does not support trusted extended attributes: \(errorText())"
                )
            }
        }
        try checkUse(flags, volume)
        try checkApart(from: others, siblings)
    }

    private var parent: String {
        let directory = text[..<(text.lastIndex(of: "/") ?? text.startIndex)]
        return directory.isEmpty ? "/" : String(directory)
    }

    private func checkPlace(_ flags: BrickFlags) throws(GD2Error) {
        if !flags.allowMountAsBrick && !flags.force { try checkNoMountPoint() }
        if !flags.allowRootDirectory && !flags.force { try checkNotOnRoot(text) }
    }

    private func checkUse(_ flags: BrickFlags, _ volume: VolumeID) throws(GD2Error) {
        if !flags.reuseBricks && !flags.force { try checkUnused(volume) }
    }

    /// Returns true if the directory must be created.
    private func isMissing(_ flags: BrickFlags) throws(GD2Error) -> Bool {
        // glusterfsd does not start on a symbolic link (posix.c, `posix_init`), and glusterd
        // rejects one too.
        if FileStatus(text, followsLinks: false)?.isLink == true {
            throw refusal(
                .invalid, "\(text) is a symbolic link; use the directory that it points to")
        }
        guard let status = FileStatus(text) else {
            guard errno == ENOENT || errno == ENOTDIR else {
                throw refusal(.invalid, "\(text) cannot be read: \(errorText())")
            }
            guard flags.createBrickDirectory || flags.force else {
                throw refusal(
                    .invalid,
                    "\(text) does not exist; create it, or add --create-brick-dir (with the "
                        + "gluster command, add \"force\")")
            }
            return true
        }
        guard status.isDirectory else {
            throw refusal(.invalid, "\(text) is not a directory")
        }
        return false
    }

    /// Creates the directory under a temporary name first, so that a crash leaves nothing that
    /// looks like an administrator's directory.
    private func make(for volume: VolumeID) throws(GD2Error) {
        let unfinished = unfinishedName(volume)
        // Where the file system has subvolumes, a brick needs its own for snapshots.
        let isMade =
            Subvolume.isPossible(at: parent)
            ? Subvolume(unfinished).make() : mkdir(unfinished, 0o775)
        // This becomes the mode of the volume's root, which the unit's umask must not restrict.
        guard isMade == 0 || errno == EEXIST, chmod(unfinished, 0o755) == 0 else {
            throw refusal(.invalid, "\(text) cannot be created: \(errorText())")
        }
        guard Xattrs(unfinished).set(Self.madeFor, to: volume.bytes) else {
            let why = errorText()
            removeIfEmpty(unfinished)
            throw refusal(.invalid, "\(text) does not support trusted extended attributes: \(why)")
        }
        guard rename(unfinished, text) == 0 else {
            let why = errorText()
            removeIfEmpty(unfinished)
            throw refusal(.invalid, "\(text) cannot be created: \(why)")
        }
    }

    private func unfinishedName(_ volume: VolumeID) -> String { "\(text).gd2-\(volume)" }

    private func checkNoMountPoint() throws(GD2Error) {
        guard let own = FileStatus(text), let parent = FileStatus(text + "/.."),
            own.device == parent.device || Subvolume(text).isInPlace
        else {
            throw refusal(
                .invalid,
                "\(text) is a mount point; use a subdirectory so that gd2 can detect when the "
                    + "disk is not mounted, or override with --allow-mount-as-brick (with the "
                    + "gluster command, add \"force\")"
            )
        }
    }

    private func checkNotOnRoot(_ place: String) throws(GD2Error) {
        guard isOnRoot(place) else { return }
        throw refusal(
            .invalid,
            "\(text) is on the root file system; use a separate disk, or override with "
                + "--allow-root-dir (with the gluster command, add \"force\")"
        )
    }

    /// Also returns true if the device cannot be determined.
    private func isOnRoot(_ place: String) -> Bool {
        // A subvolume has its own device number.
        let disk = Subvolume(place).isInPlace ? place + "/.." : place
        guard let own = FileStatus(disk), let root = FileStatus("/") else { return true }
        return own.device == root.device
    }

    /// A brick may be empty because its disk is not mounted. `force` does not skip this check,
    /// because the heal would fill the root file system.
    func checkMounted(_ flags: BrickFlags) throws(GD2Error) {
        let isThere = FileTree.exists(text)
        guard isThere || flags.createBrickDirectory else {
            throw refusal(
                .invalid,
                "\(text) does not exist; check that the brick's disk is mounted, then use "
                    + "--create-brick-dir to create the directory"
            )
        }
        guard flags.allowRootDirectory || !isOnRoot(isThere ? text : parent) else {
            throw refusal(
                .invalid,
                "\(text) is on the root file system; check that its disk is mounted, or use "
                    + "--allow-root-dir if this is intended"
            )
        }
    }

    private func checkXattrs() throws(GD2Error) {
        guard xattrs.set(Self.testName, to: Array("working\0".utf8)) else {
            throw refusal(
                .invalid, "\(text) does not support trusted extended attributes: \(errorText())")
        }
        removeAttribute(Self.testName)
    }

    private func checkUnused(_ volume: VolumeID) throws(GD2Error) {
        var current = text
        while true {
            if let cause = Self.readFailure(current) {
                throw refusal(.invalid, "\(current) cannot be read: \(cause)")
            }
            let found = Self.read(Self.volumeID, current)
            // An earlier attempt of this transaction set the volume ID.
            let isOurs = current == text && found == volume.bytes
            if !isOurs, found != nil || Self.read(Self.gfid, current) != nil {
                let recovery = "; if that volume is lost, run glustercli volume recover instead"
                throw refusal(
                    .conflict,
                    "\(current) is or was part of a volume; remove its \(Self.volumeID) and "
                        + "\(Self.gfid) extended attributes, or override with --reuse-bricks "
                        + "(with the gluster command, add \"force\")"
                        + (FileStatus(labelFile) == nil ? "" : recovery)
                )
            }
            // A removed brick loses its xattrs, but keeps `.glusterfs` as long as it has files.
            if !isOurs, current == text, hasInternals == true {
                throw refusal(
                    .conflict,
                    "\(text) contains files from an earlier volume, which could hide newer files "
                        + "with the same names; use an empty directory, or override with "
                        + "--reuse-bricks (with the gluster command, add \"force\")"
                )
            }
            guard let slash = current.lastIndex(of: "/"), slash != current.startIndex else { break }
            current = String(current[..<slash])
        }
    }

    /// Makes the directory a brick of `volume`. This is idempotent, and durable after ``sync()``.
    func mark(_ volume: VolumeID) throws(GD2Error) {
        let bytes = volume.bytes
        if let found = Self.read(Self.volumeID, text), found != bytes {
            xattrs.logging().set(Self.previousID, to: found)
        }
        guard xattrs.set(Self.volumeID, to: bytes) else {
            throw refusal(.internal, "cannot set the volume ID on \(text): \(errorText())")
        }
        // Clients would see leftovers from an earlier removal.
        for name in directoryEntries(text) ?? [] where name.hasPrefix(Self.removed) {
            FileTree.remove("\(text)/\(name)")
        }
        guard mkdir(internals, 0o600) == 0 || errno == EEXIST else {
            throw refusal(.internal, "\(internals) cannot be created: \(errorText())")
        }
    }

    /// Makes xattr changes, and the removal of the directory, survive a power failure. Otherwise a
    /// new volume could lose a brick, or a rolled-back one could leave its volume ID behind. The
    /// first sync on a file system also flushes the changes to its other bricks.
    func sync() throws(GD2Error) {
        let flags = O_RDONLY | O_DIRECTORY | O_CLOEXEC
        var descriptor = open(text, flags)
        if descriptor < 0, errno == ENOENT { descriptor = open(parent, flags) }
        defer { if descriptor >= 0 { close(descriptor) } }
        guard descriptor >= 0, fsync(descriptor) == 0 else {
            throw refusal(.internal, "\(text) cannot be synced to disk: \(errorText())")
        }
    }

    /// Whether `place` or any of its parents has a volume ID.
    static func marked(atOrAbove place: String) -> Bool {
        var current = place
        while read(volumeID, current) == nil {
            guard let slash = current.lastIndex(of: "/"), slash != current.startIndex else {
                return false
            }
            current = String(current[..<slash])
        }
        return true
    }

    func isMarked(_ volume: VolumeID) -> Bool { Self.read(Self.volumeID, text) == volume.bytes }

    /// Removes the xattrs that only a rollback needs. Call this before the brick starts, because a
    /// heal would copy them.
    func settle() {
        removeAttribute(Self.madeFor)
        removeAttribute(Self.previousID)
    }

    var openChangelog: OpenChangelog? {
        let changelog = OpenChangelog(brick: text)
        return changelog.exists ? changelog : nil
    }

    var interruptedWrites: InterruptedWrites? {
        let writes = InterruptedWrites(brick: path)
        return writes.exist ? writes : nil
    }

    /// Rolls back ``check(_:volume:others:)`` and ``mark(_:)``, whether they ran fully, partly or
    /// not at all. If the directory remains, the result is durable after ``sync()``.
    func undoMark(_ volume: VolumeID) {
        removeIfEmpty(unfinishedName(volume))
        if isEmptyReplacement(of: volume) { removeAttribute(Self.emptyFor) }
        let wasMade = Self.read(Self.madeFor, text) == volume.bytes
        if Self.read(Self.volumeID, text) == volume.bytes {
            if let previous = Self.read(Self.previousID, text) {
                xattrs.logging().set(Self.volumeID, to: previous)
                removeAttribute(Self.previousID)
                return
            }
            unmark(volume)
        }
        if wasMade { removeIfEmpty(text) }
    }

    /// Removes the xattrs of `volume`, but not those of another volume. User files remain, along
    /// with their GlusterFS metadata. The result is durable after ``sync()``.
    @discardableResult func unmark(_ volume: VolumeID) -> String? {
        unmark(volume, remove: FileTree.remove)
    }

    /// `remove` receives a directory that has already been renamed, so it may delete it later.
    /// Returns the error if the volume ID could not be removed, or nil.
    @discardableResult func unmark(_ volume: VolumeID, remove: (String) -> Void) -> String? {
        let removed = removedName(volume)
        // An interrupted attempt may have left this behind.
        if FileTree.exists(removed) { remove(removed) }
        guard Self.read(Self.volumeID, text) == volume.bytes else { return nil }
        removeLabel()
        removeInternals(volume, remove: remove)
        for name in [Self.gfid, Self.previousID, Self.madeFor, Self.emptyFor] {
            removeAttribute(name)
        }
        return xattrs.remove(Self.volumeID) ? nil : errorText()
    }

    /// Returns the reason a brick process of `volume` cannot run here, or nil if it can.
    func problem(_ volume: VolumeID) -> String? {
        if isHeld, isMarked(volume) {
            return "\(text) was reverted to an old image; see glustercli doctor"
        }
        return problem(volume, suggestsReset: true)
    }

    func problem(_ volume: VolumeID, suggestsReset: Bool) -> String? {
        let advice =
            "check that its disk is mounted"
            + (suggestsReset ? ", or use glustercli device replace if the disk is new" : "")
        guard FileStatus(text) != nil else {
            return "\(text) is not accessible (\(errorText())); \(advice)"
        }
        guard let found = Self.read(Self.volumeID, text) else {
            let recovery =
                "if the volume was deleted and later restored, see docs/operators/recovery.md"
            return "\(text) has no volume ID; \(advice)"
                + (suggestsReset && hasInternals == true ? "; \(recovery)" : "")
        }
        guard found == volume.bytes else { return "\(text) belongs to another volume" }
        guard FileStatus(internals) != nil else { return "\(internals): \(errorText())" }
        return nil
    }

    /// Identifies the directory's file system. Empty if the directory does not exist.
    var device: String { FileStatus(text).map { String($0.device) } ?? "" }

    private func removedName(_ volume: VolumeID) -> String { "\(text)/\(Self.removed)\(volume)" }

    /// Removes `.glusterfs` if the brick has no user files. Otherwise it holds their metadata and
    /// must stay. An unreadable directory is assumed to have files.
    private func removeInternals(_ volume: VolumeID, remove: (String) -> Void) {
        guard let names = directoryEntries(text) else { return }
        let isOwn = { (name: String) in
            BrickPath.isGlusterMetadata(name) || name == ".trashcan" || name.hasPrefix(Self.removed)
                // A thin arbiter keeps one such file for each set.
                || name.hasPrefix("trusted.afr.") && name.hasSuffix(".\(volume)")
        }
        guard names.allSatisfy(isOwn) else {
            // It is empty only if `mark` created it and no brick process ever wrote to it.
            removeIfEmpty(internals)
            return
        }
        // Files in the trash are user files too, so remove only empty directories.
        removeIfEmpty(text + "/.trashcan/internal_op")
        removeIfEmpty(text + "/.trashcan")
        for name in names where name != ".trashcan" && name != ".glusterfs" {
            if !name.hasPrefix(Self.removed) { FileTree.remove("\(text)/\(name)") }
        }
        // It is empty if the brick never ran. Otherwise it has hundreds of subdirectories.
        if rmdir(internals) == 0 { return }
        let removed = removedName(volume)
        if rename(internals, removed) == 0 { remove(removed) } else { FileTree.remove(internals) }
    }

    static func read(_ name: String, _ path: String) -> [UInt8]? {
        // A directory above a brick may be on a file system without extended attributes.
        Xattrs(path).logging(expecting: [ENOTSUP]).read(name, atMost: 64)
    }

    /// Returns the error if the disk cannot report whether the directory has a volume ID.
    private static func readFailure(_ path: String) -> String? {
        guard !Xattrs(path).has(volumeID), ![ENODATA, ENOENT, ENOTDIR, ENOTSUP].contains(errno)
        else { return nil }
        return String(cString: strerror(errno))
    }

    func removeAttribute(_ name: String) { xattrs.logging().remove(name) }

    private func removeIfEmpty(_ path: String) { logged("rmdir", path, rmdir(path)) }

    func errorText() -> String { String(cString: strerror(errno)) }

    func refusal(_ code: ErrorCode, _ message: String) -> GD2Error {
        GD2Error(code, "brick \(message)", fields: ["brick": text])
    }
}

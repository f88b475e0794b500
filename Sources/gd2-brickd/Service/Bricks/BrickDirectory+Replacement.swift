import Feature
import GD2Error
import Glibc
import GlusterModel
import HostSystem

/// The directory of a brick that replaces another (docs/internals/replicas.md).
extension BrickDirectory {
    /// Holds the volume's ID until the other bricks of the set have recorded that this brick is
    /// empty. The brick must not be served before then, or its missing files would count as
    /// deleted.
    static let emptyFor = BrickPath.emptyAttribute
    /// The xattr that AFR sets on a brick whose state is uncertain (afr.h, AFR_DIRTY).
    private static let dirty = "trusted.afr.dirty"
    /// Xattrs from earlier use as a brick. They would blame other bricks, or be mistaken for
    /// current ones. Quota would add the healed files to the old usage.
    private static let stale = [
        "trusted.afr.", "trusted.ec.", "trusted.glusterfs.dht", "trusted.glusterfs.mdata",
        "trusted.gfid", "trusted.gfs.squota.", "trusted.glusterfs.quota.size",
    ]

    /// Throws if the directory is not empty. Files that are not from this set would be treated as
    /// good copies, or be deleted by the heal.
    func checkEmpty() throws(GD2Error) {
        guard let names = directoryEntries(text) else {
            throw refusal(.invalid, "\(text) cannot be read: \(errorText())")
        }
        let found = names.filter(isContent)
        guard found.isEmpty else {
            throw refusal(
                .conflict,
                "\(text) is not empty "
                    + "(found \(found.sorted().prefix(3).joined(separator: ", "))), "
                    + "and its files would be mistaken for the volume's data; "
                    + "use an empty directory (\"force\" does not skip this check)"
            )
        }
    }

    var state: DirectoryState {
        guard let names = directoryEntries(text) else {
            return errno == ENOENT ? .missing : .unreadable
        }
        return names.contains(where: isContent) ? .populated : .empty
    }

    private func isContent(_ name: String) -> Bool {
        if name == "lost+found" || name.hasPrefix(Self.removed) { return false }
        return name != ".glusterfs" || hasInternals != false
    }

    /// Whether this is a brick of `volume` that still contains user files. Throws if the files are
    /// gone but `.glusterfs` remains, because its stale handles would hide the loss.
    func hasFiles(of volume: VolumeID) throws(GD2Error) -> Bool {
        guard isMarked(volume), !isEmptyReplacement(of: volume), hasInternals == true else {
            return false
        }
        guard let names = directoryEntries(text) else {
            throw refusal(.invalid, "\(text) cannot be read: \(errorText())")
        }
        guard names.contains(where: { !Self.isInternal($0) }) else {
            if !hasUserHandles { return false }
            throw refusal(
                .conflict,
                "\(text) is empty except for a leftover .glusterfs directory; "
                    + "remove .glusterfs, then run the command again"
            )
        }
        return true
    }

    /// If this is a brick of `volume` without a trace of users' files, removes GlusterFS's own
    /// directories so that it can be healed like a new one. Returns whether it was such a brick.
    func clearIfUnused(_ volume: VolumeID) -> Bool {
        guard isMarked(volume), hasInternals == true, !hasUserHandles,
            let names = directoryEntries(text), names.allSatisfy(Self.isInternal)
        else { return false }
        // `rmdir` keeps whatever is in the trash.
        for name in [".trashcan/internal_op", ".trashcan"] { rmdir("\(text)/\(name)") }
        for name in names where BrickPath.isGlusterMetadata(name) {
            FileTree.remove("\(text)/\(name)")
        }
        return true
    }

    /// Whether a brick process has written to `.glusterfs`. Nil if that is missing or unreadable.
    var hasInternals: Bool? {
        directoryEntries(internals)?.contains {
            !$0.hasPrefix(BrickPath.unfilledName) && !$0.hasPrefix(Self.labelName)
        }
    }

    /// Whether `.glusterfs/XX/YY/ID` exists for a user's file, which tells a wiped brick from one
    /// that never had files. An unreadable directory counts as such a file.
    private var hasUserHandles: Bool {
        func contains(_ directory: String, _ isWanted: (String) -> Bool) -> Bool {
            directoryEntries(directory)?.contains(where: isWanted) ?? true
        }
        return contains(internals) { first in
            first.utf8.count == 2
                && contains("\(internals)/\(first)") { second in
                    let directory = "\(internals)/\(first)/\(second)"
                    return contains(directory) { !Self.isInternalHandle($0, in: directory) }
                }
        }
    }

    /// The root and the trash have fixed IDs. The handle of a directory is a link that ends in its
    /// parent's ID and its name (GlusterFS xlators/storage/posix/src/posix-handle.c).
    private static func isInternalHandle(_ id: String, in directory: String) -> Bool {
        let fixed = "00000000-0000-0000-0000-00000000000"
        if id.hasPrefix(fixed) { return true }
        var buffer = [UInt8](repeating: 0, count: Int(PATH_MAX))
        let count = readlink("\(directory)/\(id)", &buffer, buffer.count)
        let parts = String(decoding: buffer.prefix(max(count, 0)), as: UTF8.self)
            .split(separator: "/").suffix(2).map(String.init)
        return parts.count == 2 && parts[0] == fixed + "1" && isInternal(parts[1])
    }

    static func isInternal(_ name: String) -> Bool {
        BrickPath.isGlusterMetadata(name) || name == ".trashcan" || name == "lost+found"
            || name.hasPrefix(removed)
    }

    /// Call this before ``mark(_:)``, so that the brick never has a volume ID without this xattr.
    func markEmpty(_ volume: VolumeID) throws(GD2Error) {
        guard xattrs.set(Self.emptyFor, to: volume.bytes) else {
            throw refusal(.internal, "\(text) cannot be initialized: \(errorText())")
        }
    }

    func isEmptyReplacement(of volume: VolumeID) -> Bool {
        Self.read(Self.emptyFor, text) == volume.bytes
    }

    /// Removes the xattrs from earlier use as a brick. If `isReplicated`, marks the brick dirty for
    /// AFR.
    func makeNew(isReplicated: Bool) throws(GD2Error) {
        let names = xattrs.logging().names() ?? []
        for name in names where Self.stale.contains(where: name.hasPrefix) {
            removeAttribute(name)
        }
        guard isReplicated else { return }
        // The data, metadata and entry counters, in network byte order, as glusterd writes them.
        let pending: [UInt8] = [0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1]
        guard xattrs.set(Self.dirty, to: pending) else {
            throw refusal(.internal, "\(text) cannot be initialized: \(errorText())")
        }
    }

    /// Records on disk that the brick is not a complete copy until it has been healed.
    func markUnfilled() throws(GD2Error) {
        do { try DurableFile.replace(path.unfilledFile, with: []) } catch {
            throw refusal(.internal, "\(text) cannot be marked as needing a heal: \(error)")
        }
    }

    /// Durably turns this into a normal brick, once the other bricks have recorded that it is
    /// empty.
    func settleReplacement() throws(GD2Error) {
        removeAttribute(Self.emptyFor)
        try sync()
    }
}

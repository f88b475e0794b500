import CoreFoundation
import Glibc
import GlusterModel
import HostSystem
import VolumeOptions

/// Saves the modes and owners that can change when DHT copies a directory to an added set.
///
/// DHT creates the copy, releases its lock, and only then sets the owner and mode. A second client
/// that was waiting for the lock reads the unfinished copy, and writes its mode and group to all
/// sets (dht-selfheal.c, `dht_selfheal_dir_mkdir_cbk` and `dht_selfheal_dir_mkdir_lookup_cbk`;
/// GlusterFS 10.3 and 11.1).
///
/// If the MDS goes down later, the client that created the copy resets it to root:root and mode
/// 000. If the name now hashes to that set, the client also marks the copy as a second MDS, so the
/// damage can spread when the first returns (dht-common.c, `dht_revalidate_cbk`).
struct SavedModes: Sendable, Codable {
    enum Verdict {
        case intact, damaged
        /// DHT's fault explains the difference, but so does a change by a user.
        case doubtful
    }

    /// What mkdir can take from the ancestors, whose own copies may still be unfinished.
    struct Inheritance {
        /// The groups of the setgid ancestors.
        var groups: Set<UInt32> = []
        /// The permissions that each default ACL allows.
        var masks: Set<UInt32> = [0o777]
    }

    private var hasTimes: Bool
    private var createMask: UInt32
    private var forcedMode: UInt32

    init(option: (String) -> String?) {
        let number = { (text: String?) in text.map { UInt32(strtoul($0, nil, 0) & 0o777) } }
        hasTimes = option("features.ctime").flatMap(OptionKind.bool) ?? true
        createMask = number(option("storage.create-directory-mask")) ?? 0o777
        forcedMode = number(option("storage.force-directory-mode")) ?? 0
    }

    /// The brick adds its forced mode to DHT's zero (posix-inode-fd-ops.c, `posix_do_chmod`).
    func mayBeReset(_ directory: BrickDirectories.Directory) throws -> Bool {
        let status = try directory.file.status()
        return [0, forcedMode].contains(status.st_mode & 0o7777) && status.st_uid == 0
            && status.st_gid == 0 && !directory.holdsShards
    }

    func verdict(on now: ModeRecord, saved: ModeRecord, _ inherited: Inheritance) -> Verdict {
        let isUnchanged = hasTimes && now.changed != 0 && now.changed == saved.changed
        // An interrupted restore has set only the owner.
        let isHalfRestored =
            isUnchanged && now.mode == 0 && saved.mode != 0
            && (now.owner, now.group) == (saved.owner, saved.group)
        // Users also give directories to root, so a forced mode needs the proof of the ctime.
        let isForced =
            isUnchanged && (now.mode, now.group, now.owner) == (forcedMode, 0, 0)
            && (saved.group, saved.owner) != (0, 0)
        let isReset = now.isReset && !saved.isReset || isHalfRestored || isForced
        guard isReset || saved.isAtRisk && isUnfinished(now, saved: saved, inherited) else {
            return .intact
        }
        // setfacl keeps the ctime, and may have narrowed the mode.
        guard now.acl == saved.acl else { return .doubtful }
        // DHT keeps the ctime. chmod sets only the ctime, and a new entry sets both times.
        if isUnchanged { return .damaged }
        if hasTimes, now.changed != 0, now.changed != now.modified { return .doubtful }
        // A new entry can hide a chown, so the saved owner may have lost access on purpose.
        if hasTimes, now.changed != 0, isReset { return .doubtful }
        let widens = !isReset && saved.mode & ~now.mode & 0o777 != 0
        let limit = widens ? RebalanceLimits.wideningSeconds : RebalanceLimits.restoringSeconds
        return (0...limit).contains(now.takenSeconds - saved.takenSeconds) ? .damaged : .doubtful
    }

    /// Unless a copy is reset, judges only the MDS, from which DHT itself repairs the others.
    func verdict(on directory: BrickDirectories.Directory, of brick: BrickDirectories) throws
        -> Verdict
    {
        guard let saved = ModeRecord(storedIn: brick.attributes(of: directory)),
            case let now = try ModeRecord(of: directory.file),
            (now.mode, now.group, now.owner) != (saved.mode, saved.group, saved.owner),
            try now.isReset || mayBeReset(directory) || directory.file.isMDS()
        else { return .intact }
        return try verdict(
            on: now, saved: saved, Self.inheritance(of: directory, below: brick.root))
    }

    func save(_ directory: BrickDirectories.Directory, of brick: BrickDirectories) throws {
        var record = try ModeRecord(of: directory.file)
        // The previous record may be the only copy of the old values.
        guard !record.isReset else { return }
        if try mayBeReset(directory),
            let saved = ModeRecord(storedIn: brick.attributes(of: directory)),
            (saved.owner, saved.group) != (0, 0)
        {
            return
        }
        let inherited = try Self.inheritance(of: directory, below: brick.root)
        record.isAtRisk = unfinishedModes(of: record.mode, inherited) != [record.mode]
        record.store(in: brick.attributes(of: directory))
    }

    /// Follows the changes of users, because a reset is undone only from a current record.
    func refresh(
        _ saved: ModeRecord, for directory: BrickDirectories.Directory, of brick: BrickDirectories
    ) throws {
        var now = try ModeRecord(of: directory.file)
        guard !saved.isAtRisk, now.mode != 0, (now.changed, now.acl) != (saved.changed, saved.acl),
            try !mayBeReset(directory)
        else { return }
        now.takenSeconds = saved.takenSeconds
        now.store(in: brick.attributes(of: directory))
    }

    func restore(
        _ directory: BrickDirectories.Directory, of brick: BrickDirectories, on mount: PinnedFile
    ) throws {
        guard try verdict(on: directory, of: brick) == .damaged,
            let saved = ModeRecord(storedIn: brick.attributes(of: directory)),
            let mounted = try mount.directory(at: directory.names)
        else { return }
        // The name may now lead elsewhere, and the local replica may have missed a change. The
        // inode number is the end of the GFID (common-utils.c, `gfid_to_ino`).
        let (seen, local) = try (mounted.status(), directory.file.status())
        guard UInt(directory.id.suffix(12), radix: 16) == seen.st_ino & 0xffff_ffff_ffff,
            [local.st_mode, S_IFDIR | saved.mode].contains(seen.st_mode),
            [local.st_uid, saved.owner].contains(seen.st_uid),
            [local.st_gid, saved.group].contains(seen.st_gid),
            try verdict(on: directory, of: brick) == .damaged
        else { return }
        if (local.st_uid, local.st_gid) != (saved.owner, saved.group) {
            try mounted.set(owner: saved.owner, group: saved.group)
        }
        if local.st_mode & 0o7777 != saved.mode { try mounted.set(mode: saved.mode) }
    }

    private func isUnfinished(_ now: ModeRecord, saved: ModeRecord, _ inherited: Inheritance)
        -> Bool
    {
        let isGroupLost = now.group > saved.group && inherited.groups.contains(now.group)
        guard now.acl == saved.acl, now.owner == saved.owner else { return false }
        guard now.mode != saved.mode else { return isGroupLost }
        return (isGroupLost || now.group == saved.group)
            && unfinishedModes(of: saved.mode, inherited).contains(now.mode)
    }

    /// mkdir(2) ignores setuid and setgid, and inherits setgid. The brick also applies the default
    /// ACL and its own options (posix-acl.c, `posix_acl_inherit_mode`; `posix_mkdir`).
    private func unfinishedModes(of mode: UInt32, _ inherited: Inheritance) -> Set<UInt32> {
        let masked = inherited.masks.map { mode & ($0 | S_ISVTX) }
        let modes = masked + masked.map { $0 & (createMask | S_ISVTX) | forcedMode }
        return Set(modes + (inherited.groups.isEmpty ? [] : modes.map { $0 | S_ISGID }))
    }

    private static func inheritance(
        of directory: BrickDirectories.Directory, below root: PinnedFile
    )
        throws -> Inheritance
    {
        var inherited = Inheritance()
        try root.forEachAncestor(of: directory.names) { ancestor in
            let status = try ancestor.status()
            if status.st_mode & S_ISGID != 0 { inherited.groups.insert(status.st_gid) }
            if let acl = try ancestor.attribute(PosixACL.defaults) {
                inherited.masks.insert(PosixACL.permissions(of: acl))
            }
        }
        return inherited
    }
}

import CoreFoundation
import Glibc
import HostSystem

/// The mode and owner of a directory at one time, with the evidence of users' changes.
struct ModeRecord: Hashable {
    /// Stored on the directory's link in `.glusterfs`, so heals and clients never see it.
    private static let attribute = "trusted.gd2.mode"

    var mode: UInt32
    var group: UInt32
    var owner: UInt32 = 0
    /// The ctime and mtime that clients see, in nanoseconds. Zero if the brick stores none.
    var changed: UInt64 = 0
    var modified: UInt64 = 0
    /// A checksum of the part of the access ACL that chmod does not change.
    var acl: UInt32 = 0
    /// Unix time.
    var takenSeconds = 0
    /// True until the walk has copied a directory whose unfinished copy would differ.
    var isAtRisk = false

    var isReset: Bool { (mode, group, owner) == (0, 0, 0) }
}

extension ModeRecord {
    init(of file: PinnedFile) throws {
        let status = try file.status()
        // After a version and flags, big-endian seconds and nanoseconds (posix-metadata-disk.h).
        let times = try file.attribute("trusted.glusterfs.mdata")?.dropFirst(9) ?? []
        func field(_ index: Int) -> UInt64 {
            times.dropFirst(index * 8).prefix(8).reduce(0) { $0 << 8 | UInt64($1) }
        }
        let entries = try file.attribute(PosixACL.access).flatMap {
            PosixACL.inherited(from: $0, mode: 0)
        }
        self.init(mode: status.st_mode & 0o7777, group: status.st_gid, takenSeconds: time(nil))
        owner = status.st_uid
        changed = field(0) &* 1_000_000_000 &+ field(1)
        modified = field(2) &* 1_000_000_000 &+ field(3)
        acl = (entries ?? []).reduce(0) { $0 &* 16_777_619 ^ UInt32($1) }
    }

    init?(storedIn link: Xattrs) {
        let link = link.logging(expecting: [ENODATA, ENOENT, EOPNOTSUPP])
        let text = String(decoding: link.read(Self.attribute, atMost: 128) ?? [], as: UTF8.self)
        let fields = text.split(separator: " ")
        guard fields.count == 7, let mode = UInt32(fields[0]), let group = UInt32(fields[1]),
            let changed = UInt64(fields[2]), let acl = UInt32(fields[3]),
            let taken = UInt32(fields[4]), let owner = UInt32(fields[5])
        else { return nil }
        self.init(
            mode: mode, group: group, owner: owner, changed: changed, acl: acl,
            takenSeconds: Int(taken), isAtRisk: fields[6] == "1")
    }

    /// Only logs a failure, because a full disk must not prevent add-brick.
    func store(in link: Xattrs) {
        let text = "\(mode) \(group) \(changed) \(acl) \(takenSeconds) \(owner) \(isAtRisk ? 1 : 0)"
        link.logging(expecting: [ENOENT]).set(Self.attribute, to: Array(text.utf8))
    }
}

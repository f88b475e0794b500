/// POSIX ACLs as extended attributes: a version of 4 bytes, then entries of 8 bytes with a tag,
/// permissions and an ID, little-endian (Linux, include/uapi/linux/posix_acl_xattr.h).
enum PosixACL {
    static let access = "system.posix_acl_access"
    static let defaults = "system.posix_acl_default"

    /// The tags of the owner, mask and other entries, and the position of their bits in the mode.
    private static let shifts: [UInt8: UInt32] = [0x01: 6, 0x10: 3, 0x20: 0]

    /// The mode that corresponds to an ACL. The mask entry, if any, follows the group's (0x04).
    static func permissions(of acl: [UInt8]) -> UInt32 {
        stride(from: 4, through: acl.count - 8, by: 8).reduce(0) { mode, entry in
            guard let shift = acl[entry] == 0x04 ? 3 : shifts[acl[entry]] else { return mode }
            return mode & ~(7 << shift) | UInt32(acl[entry + 2] & 7) << shift
        }
    }

    /// The access ACL of an entry that is created below `defaults` and then given `mode`. Nil if
    /// the mode alone expresses it.
    static func inherited(from defaults: [UInt8], mode: UInt32) -> [UInt8]? {
        let entries = Array(stride(from: 4, through: defaults.count - 8, by: 8))
        guard entries.count > 3 else { return nil }
        var acl = defaults
        for entry in entries {
            if let shift = shifts[acl[entry]] { acl[entry + 2] = UInt8((mode >> shift) & 7) }
        }
        return acl
    }
}

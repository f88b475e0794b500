/// Finds where the records of a changelog end. A power failure or a full disk can cut off the last
/// record, or replace its end with zeros.
///
/// A record is a list of fields, each ending in NUL (changelog-encoders.c,
/// `changelog_encode_ascii`). A file with a partial record makes geo-replication's worker exit
/// (gf-history-changelog.c, `gf_history_consume`).
struct ChangelogRecords {
    /// `CHANGELOG_HEADER` in changelog-misc.h, for the ASCII encoding that geo-replication needs.
    static let header: [UInt8] = Array("GlusterFS Changelog | version: v1.2 | encoding : 2\n".utf8)
    private static let gfidBytes = 36

    private var rest: ArraySlice<UInt8>

    /// Returns the number of bytes up to the end of the last intact record, or nil if the header
    /// is wrong.
    static func intactLength(of bytes: [UInt8]) -> Int? {
        guard bytes.starts(with: header) else { return nil }
        var records = ChangelogRecords(rest: bytes[header.count...])
        var (start, end) = (header.count, header.count)
        while records.skipRecord() { (start, end) = (end, records.rest.startIndex) }
        // The zeros may have begun inside a name, which then looks complete.
        return end < bytes.count && bytes[end] == 0 ? start : end
    }

    private mutating func skipRecord() -> Bool {
        guard let first = field(), first.count == 1 + Self.gfidBytes else { return false }
        if first.first == UInt8(ascii: "D") { return true }
        guard let operation = number() else { return false }
        if first.first == UInt8(ascii: "M") { return true }
        guard first.first == UInt8(ascii: "E") else { return false }
        // The numbers are those of `glusterfs_fop_t`.
        switch operation {
        // mknod, mkdir and create have a mode, an owner and a group.
        case 3, 4, 23: return number() != nil && number() != nil && number() != nil && skipEntry()
        // unlink and rmdir have a path, or two empty fields.
        case 5, 6:
            guard skipEntry(), let path = field() else { return false }
            return !path.isEmpty || field()?.isEmpty == true
        // symlink and link.
        case 7, 9: return skipEntry()
        // rename.
        case 8: return skipEntry() && skipEntry()
        default: return false
        }
    }

    /// An entry is `PARENT-GFID/NAME`.
    private mutating func skipEntry() -> Bool { (field()?.count ?? 0) > Self.gfidBytes + 1 }

    private mutating func number() -> UInt32? {
        field().flatMap { UInt32(String(decoding: $0, as: UTF8.self)) }
    }

    private mutating func field() -> ArraySlice<UInt8>? {
        guard let end = rest.firstIndex(of: 0) else { return nil }
        defer { rest = rest[(end + 1)...] }
        return rest[..<end]
    }
}

import Glibc

/// Reads creation times with statx(2), which Swift's Glibc module does not declare.
enum BirthTime {
    private typealias Statx =
        @convention(c) (Int32, UnsafePointer<CChar>, Int32, UInt32, UnsafeMutablePointer<Int64>) ->
        Int32

    /// `STATX_BTIME` in linux/stat.h.
    private static let mask: UInt32 = 0x800

    /// Returns a Unix time, or nil if the file is gone or its file system records none.
    static func seconds(of name: [CChar], in parent: Int32) -> Int64? {
        guard let symbol = dlsym(nil, "statx") else { return nil }
        let call = unsafeBitCast(symbol, to: Statx.self)
        // On every architecture, `struct statx` has 256 bytes, and `stx_btime` is at byte 80.
        var fields = [Int64](repeating: 0, count: 32)
        guard call(parent, name, AT_SYMLINK_NOFOLLOW, mask, &fields) == 0 else { return nil }
        return fields[10] > 0 ? fields[10] : nil
    }
}

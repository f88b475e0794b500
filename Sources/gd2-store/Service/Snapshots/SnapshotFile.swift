import Crypto
import Formats
import Glibc

/// The result of verifying a snapshot file. etcd's format ends with the SHA-256 of the preceding
/// content. The file is read in chunks, because it can be as large as the store.
struct SnapshotFile {
    var bytes: UInt64 = 0
    /// Hexadecimal SHA-256 of the whole file.
    var digest = ""
    /// Why the snapshot is invalid, or nil.
    var problem: String?

    private static let digestBytes = 32
    private static let pieceBytes = 1 << 20

    /// Nil if the file does not exist. Blocks.
    init?(reading path: String) {
        let descriptor = open(path, O_RDONLY | O_CLOEXEC)
        guard descriptor >= 0 else {
            if errno == ENOENT { return nil }
            problem = String(cString: strerror(errno))
            return
        }
        defer { close(descriptor) }
        var whole = SHA256()
        var content = SHA256()
        // The last bytes read. They are content only if more bytes follow.
        var tail: [UInt8] = []
        var piece = [UInt8](repeating: 0, count: Self.pieceBytes)
        while true {
            let count = read(descriptor, &piece, piece.count)
            guard count >= 0 else {
                problem = String(cString: strerror(errno))
                return
            }
            if count == 0 { break }
            bytes += UInt64(count)
            whole.update(data: piece[..<count])
            let known = tail + piece[..<count]
            content.update(data: known.dropLast(Self.digestBytes))
            tail = known.suffix(Self.digestBytes)
        }
        digest = whole.finalize().hexadecimal
        if bytes <= Self.digestBytes || bytes % 512 != Self.digestBytes {
            problem = "invalid file size (\(bytes.counted("byte")))"
        } else if Array(content.finalize()) != tail {
            problem = "checksum mismatch"
        }
    }
}

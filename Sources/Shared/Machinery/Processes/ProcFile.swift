import Glibc
import HostSystem

/// Reads proc(5) files, which the kernel returns in chunks. Foundation treats the first short read
/// as the end of the file, so it returns at most one page.
public enum ProcFile {
    /// Returns the whole file, or nil if it cannot be opened or read.
    public static func contents(of path: String) -> [UInt8]? {
        let descriptor = logged("open", path, open(path, O_RDONLY | O_CLOEXEC))
        guard descriptor >= 0 else { return nil }
        defer { close(descriptor) }
        var all: [UInt8] = []
        var piece = [UInt8](repeating: 0, count: pieceBytes)
        while true {
            let count = read(descriptor, &piece, piece.count)
            guard count != 0 else { return all }
            guard count > 0 else {
                if errno == EINTR { continue }
                logFailure(of: "read", path)
                return nil
            }
            all += piece[..<count]
        }
    }

    private static let pieceBytes = 16 << 10
}

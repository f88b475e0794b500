import FoundationEssentials
import Glibc

/// The file that a configuration is read from.
enum ConfigurationFile {
    enum Failure: Error, Equatable, CustomStringConvertible {
        case failed(errno: Int32)
        case danglingLink
        case tooLong

        var description: String {
            switch self {
            case .failed(let code): String(cString: strerror(code))
            case .danglingLink: "it is a symbolic link to a file that does not exist"
            case .tooLong: "it is larger than \(Limits.fileBytes) bytes"
            }
        }
    }

    /// Returns nil only if `path` does not exist. An unreadable file is an error, so that the
    /// daemon does not start with defaults by accident.
    static func read(_ path: String) throws(Failure) -> Data? {
        var status = stat()
        guard lstat(path, &status) == 0 else {
            if errno == ENOENT { return nil }
            throw .failed(errno: errno)
        }
        let descriptor = open(path, O_RDONLY | O_CLOEXEC)
        guard descriptor >= 0 else {
            let code = errno
            throw code == ENOENT ? .danglingLink : .failed(errno: code)
        }
        defer { close(descriptor) }
        return try readAll(descriptor)
    }

    private static func readAll(_ descriptor: Int32) throws(Failure) -> Data {
        var data = Data()
        var piece = [UInt8](repeating: 0, count: 64 << 10)
        while true {
            let count = Glibc.read(descriptor, &piece, piece.count)
            if count == 0 { return data }
            guard count > 0 else {
                if errno == EINTR { continue }
                throw .failed(errno: errno)
            }
            data.append(contentsOf: piece.prefix(count))
            guard data.count <= Limits.fileBytes else { throw .tooLong }
        }
    }
}

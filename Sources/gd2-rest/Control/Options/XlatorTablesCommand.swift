import Glibc
import XlatorTables

/// `gd2-rest xlator-tables`, which gd2-rest runs as a helper. Operators can also run it manually.
public enum XlatorTablesCommand {
    /// Why no table was printed.
    public enum Failure: Error, CustomStringConvertible {
        case notFound(String)
        case notWritten(errno: Int32)

        public var description: String {
            switch self {
            case .notFound(let place): "no xlators were found \(place)"
            case .notWritten(let code):
                "cannot write to standard output: \(String(cString: strerror(code)))"
            }
        }
    }

    public static func run(directory: String?) throws {
        let place = directory.map { "in \($0)" } ?? "in /usr or /usr/local"
        guard let found = directory.map({ XlatorDirectory(path: $0) }) ?? .installed(),
            found.stamp() != nil
        else { throw Failure.notFound(place) }
        var rest = (try GlusterdReader.read(found).bytes() + [UInt8(ascii: "\n")])[...]
        while !rest.isEmpty {
            let count = rest.withUnsafeBytes { write(STDOUT_FILENO, $0.baseAddress, $0.count) }
            guard count > 0 else { throw Failure.notWritten(errno: errno) }
            rest = rest.dropFirst(count)
        }
    }
}

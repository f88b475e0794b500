import Crypto
import Formats
import FoundationEssentials
import Glibc
import HostSystem

/// The reason that the cache could not be read or written.
public enum TableCacheError: Error, CustomStringConvertible {
    case damaged(String)

    public var description: String {
        switch self {
        case .damaged(let why): "corrupt cache: \(why)"
        }
    }
}

/// A file that caches the most recently read table. It contains a line with the format and the
/// SHA-256 of the rest, a line with the stamp of the xlator files, and then the table. It is
/// replaced atomically.
public struct TableCache: Sendable {
    public let path: String
    private static let format = "gd2-xlators-1"

    public init(path: String) { self.path = path }

    /// Returns nil if the cache does not exist or was built from different files.
    public func load(for stamp: XlatorDirectory.Stamp) throws -> XlatorTable? {
        var status = stat()
        guard stat(path, &status) == 0 else { return nil }
        guard status.st_size <= 2 * Limits.tableBytes,
            let data = FileManager.default.contents(atPath: path)
        else { throw TableCacheError.damaged("the file is too large or unreadable") }
        let lines = data.split(separator: UInt8(ascii: "\n"), maxSplits: 2)
        guard lines.count == 3 else { throw TableCacheError.damaged("the file is truncated") }
        let body = data[lines[1].startIndex...]
        guard String(decoding: lines[0], as: UTF8.self) == Self.header(of: body) else {
            throw TableCacheError.damaged("checksum mismatch")
        }
        let known = try JSONDecoder().decode(XlatorDirectory.Stamp.self, from: Data(lines[1]))
        guard known == stamp else { return nil }
        return try XlatorTable(parsing: Array(lines[2]))
    }

    public func save(_ table: XlatorTable, for stamp: XlatorDirectory.Stamp) throws {
        var body = try JSONEncoder().encode(stamp)
        body.append(UInt8(ascii: "\n"))
        body.append(contentsOf: try table.bytes())
        try DurableFile.replace(path, with: Array("\(Self.header(of: body))\n".utf8) + body)
    }

    private static func header(of body: Data) -> String {
        "\(format) \(SHA256.hash(data: body).hexadecimal)"
    }
}

import Glibc
public import GlusterModel
import HostSystem

/// The paths of a brick's files in the volume, by their ids. `.glusterfs/XX/YY/ID` is a symbolic
/// link `../../XX/YY/PARENT/NAME` for a directory, and a hard link for a file, whose attributes
/// `trusted.gfid2path.*` are `PARENT/NAME` (GlusterFS xlators/storage/posix/src/posix-handle.c,
/// posix-gfid-path.c). Files of volumes with `storage.gfid2path` off have none.
public struct FileNames {
    public static let rootID = "00000000-0000-0000-0000-000000000001"
    private static let attributePrefix = "trusted.gfid2path."
    /// Larger than any value that GlusterFS writes here.
    private static let valueBytes = 1_024
    /// Longer than any path that a client can use.
    private static let depthMax = 2_048

    private let root: String
    private var directories: [String: String] = [Self.rootID: ""]

    public init(_ brick: BrickPath) { root = "\(brick)/.glusterfs" }

    /// Returns nil if the file no longer exists or its name is unknown.
    public mutating func path(of id: String) -> String? {
        if id == Self.rootID { return "/" }
        let handle = handle(of: id)
        var status = stat()
        guard logged("lstat", handle, lstat(handle, &status)) == 0 else { return nil }
        if status.st_mode & S_IFMT == S_IFLNK, let path = directory(id) { return path }
        guard let (parent, name) = linked(id), let directory = directory(parent) else {
            return nil
        }
        return "\(directory)/\(name)"
    }

    public func isDirectory(_ id: String) -> Bool { id == Self.rootID || target(of: id) != nil }

    /// Returns a file's extended attributes that begin with `prefix`, with the prefix removed.
    public func attributes(_ prefix: String, of id: String) -> [String: [UInt8]] {
        let file = xattrs(of: id)
        let names = file.logging(expecting: [ELOOP]).names() ?? []
        var found: [String: [UInt8]] = [:]
        for name in names where name.hasPrefix(prefix) {
            guard let value = file.logging().read(name, atMost: Self.valueBytes) else { continue }
            found[String(name.dropFirst(prefix.count))] = value
        }
        return found
    }

    /// One extended attribute of a file. Nil if the attribute or the file does not exist.
    public mutating func attribute(_ name: String, of id: String) throws(ReadFailure) -> [UInt8]? {
        var value = xattrs(of: id).read(name, atMost: Self.valueBytes)
        // The link to a deep directory leads through more links than the kernel follows.
        if value == nil, errno == ELOOP {
            guard let path = directory(id) else { throw ReadFailure(code: ELOOP) }
            value = Xattrs("\(root)/..\(path)").read(name, atMost: Self.valueBytes)
        }
        if let value { return value }
        guard errno == ENODATA || errno == ENOENT else { throw ReadFailure(code: errno) }
        return nil
    }

    /// A failure is only logged.
    public func setAttribute(_ name: String, to value: [UInt8], ofDirectory id: String) {
        guard isDirectory(id) else { return }
        // The handle comes first, because a decoded path is wrong if a name is not UTF-8.
        if xattrs(of: id).logging(expecting: [ELOOP]).set(name, to: value) { return }
        var names = self
        guard let path = names.directory(id).map({ "\(root)/..\($0)" }) else { return }
        Xattrs(path).logging().set(name, to: value)
    }

    public struct ReadFailure: Error {
        /// The value of `errno`.
        public let code: Int32
    }

    public func handle(of id: String) -> String {
        "\(root)/\(id.prefix(2))/\(id.dropFirst(2).prefix(2))/\(id)"
    }

    /// The handle of a directory is a symbolic link, which must be followed.
    private func xattrs(of id: String) -> Xattrs {
        Xattrs(handle(of: id), followsLinks: isDirectory(id))
    }

    /// Returns a directory's path, which is empty for the volume's root.
    private mutating func directory(_ id: String) -> String? {
        var (names, next) = ([(id: String, name: String)](), id)
        while directories[next] == nil {
            guard names.count < Self.depthMax, let (parent, name) = target(of: next) else {
                return nil
            }
            names.append((next, name))
            next = parent
        }
        var path = directories[next] ?? ""
        for (id, name) in names.reversed() {
            path += "/" + name
            directories[id] = path
        }
        return path
    }

    private func target(of id: String) -> (parent: String, name: String)? {
        var buffer = [UInt8](repeating: 0, count: Int(PATH_MAX))
        let link = handle(of: id)
        // EINVAL: a regular file.
        let count = logged(
            "readlink", link, readlink(link, &buffer, buffer.count), expecting: [EINVAL])
        guard count > 0 else { return nil }
        // In a string, a combining mark would hide the slash before it.
        let parts = buffer.prefix(count).split(separator: UInt8(ascii: "/"))
            .map { String(decoding: $0, as: UTF8.self) }
        // A file that is a symbolic link itself has its own target here.
        guard parts.count == 6, parts[0] == "..", parts[1] == "..", parts[4].utf8.count == 36
        else { return nil }
        return (parts[4], parts[5])
    }

    /// Returns a file's name, or one of them if it has several hard links.
    private func linked(_ id: String) -> (parent: String, name: String)? {
        let names = attributes(Self.attributePrefix, of: id)
        guard let value = names.min(by: { $0.key < $1.key })?.value, value.count > 37 else {
            return nil
        }
        return (
            String(decoding: value.prefix(36), as: UTF8.self),
            String(decoding: value.dropFirst(37), as: UTF8.self)
        )
    }
}

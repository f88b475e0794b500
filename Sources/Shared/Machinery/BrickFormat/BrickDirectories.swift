import CLinux
import Glibc
public import GlusterModel
public import HostSystem

/// The directories of one brick. Each brick of a volume has all of them.
public struct BrickDirectories: Sendable {
    let brick: BrickPath

    private static let gfid = "trusted.gfid"
    /// The GFID of the volume's root.
    public static let root = "00000000-0000-0000-0000-000000000001"
    /// GlusterFS takes paths of up to 4096 bytes.
    private static let depthMax = 2_048

    public init(_ brick: BrickPath) { self.brick = brick }

    /// Returns an empty string if the brick has no such directory.
    public func gfid(of path: String) throws(FileError) -> String {
        let root = open("\(brick)", O_RDONLY | O_DIRECTORY | O_CLOEXEC)
        guard root >= 0 else { throw FileError("\(brick)", "open", errno) }
        defer { close(root) }
        let directory = gd2_open_directory_below(root, Self.relative(path))
        guard directory >= 0 else {
            let code = errno
            if [ENOENT, ENOTDIR, ENAMETOOLONG].contains(code) { return "" }
            throw FileError("\(brick)\(path)", "open", code)
        }
        defer { close(directory) }
        let found = Xattrs(descriptor: directory).read(Self.gfid, atMost: 16)
        guard let bytes = found, bytes.count == 16 else {
            let code = found == nil ? errno : EINVAL
            throw FileError("\(brick)\(path)", "getxattr \(Self.gfid)", code)
        }
        return Self.text(bytes)
    }

    /// Returns `path` in the form that calls relative to a directory descriptor expect.
    public static func relative(_ path: String) -> String {
        let rest = path.drop { $0 == "/" }
        return rest.isEmpty ? "." : String(rest)
    }

    /// Returns a directory's current path. GlusterFS keeps a link for each,
    /// `../../XX/YY/PARENT/NAME` (posix-handle.c); a chain of them may be longer than the kernel
    /// follows.
    public func path(of gfid: String) -> String? {
        var (gfid, names) = (gfid, [String]())
        while gfid != Self.root {
            guard names.count < Self.depthMax, let link = link(of: gfid) else { return nil }
            let parts = link.split(separator: "/", maxSplits: 5)
            guard parts.count == 6, parts[0] == "..", parts[4].count == gfid.count else {
                return nil
            }
            names.append(String(parts[5]))
            gfid = String(parts[4])
        }
        return "/" + names.reversed().joined(separator: "/")
    }

    /// True only if the disk confirms that the brick has no such directory.
    public func isMissing(_ gfid: String) -> Bool {
        var byte: CChar = 0
        guard readlink(handle(of: gfid), &byte, 1) < 0, errno == ENOENT else { return false }
        // An unmounted disk has no link for the root either.
        return link(of: Self.root) != nil
    }

    private func handle(of gfid: String) -> String {
        "\(brick)/.glusterfs/\(gfid.prefix(2))/\(gfid.dropFirst(2).prefix(2))/\(gfid)"
    }

    private func link(of gfid: String) -> String? {
        var buffer = [UInt8](repeating: 0, count: Int(PATH_MAX))
        let link = handle(of: gfid)
        let count = logged("readlink", link, readlink(link, &buffer, buffer.count))
        return count > 0 ? String(decoding: buffer.prefix(count), as: UTF8.self) : nil
    }

    /// Returns the directory's quota limits, or nil if it has none or is not on this brick.
    /// `version` is the number of times quota was enabled (marker.c, marker_key_replace_with_ver).
    public func limits(of gfid: String, version: Int) -> QuotaLimits? {
        path(of: gfid).flatMap { path in
            QuotaLimits(path: path) { attribute($0, of: path, version) }
        }
    }

    /// Whether the directory has exactly these limits; nil if it is not on this brick.
    public func bears(_ limits: QuotaLimits, _ gfid: String, version: Int) -> Bool? {
        path(of: gfid).map { path in
            limits.attributes.allSatisfy { attribute($0, of: path, version) == $1 }
        }
    }

    private func attribute(_ name: String, of path: String, _ version: Int) -> [UInt8]? {
        let name = version > 0 ? "\(name).\(version)" : name
        return Xattrs("\(brick)\(path)", followsLinks: false).logging().read(name, atMost: 64)
    }

    public static func text(_ gfid: [UInt8]) -> String {
        let digits = gfid.map { ($0 < 16 ? "0" : "") + String($0, radix: 16) }
        return [0..<4, 4..<6, 6..<8, 8..<10, 10..<16].map { digits[$0].joined() }
            .joined(separator: "-")
    }
}

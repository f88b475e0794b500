import FoundationEssentials
import Glibc
public import GlusterModel
import HostSystem

/// The xlator directory of a GlusterFS installation, such as
/// `/usr/lib/x86_64-linux-gnu/glusterfs/10.3`.
public struct XlatorDirectory: Hashable, Sendable {
    public let path: String

    public init(path: String) { self.path = path }

    /// The highest op-version of this installation, derived from its major version: 100000 for 10.3
    /// (`GD_OP_VERSION_MAX` in globals.h).
    public var opVersion: Int? {
        path.split(separator: "/").last.flatMap { Int16($0.prefix(while: \.isNumber)) }.map {
            Int($0) * 10_000
        }
    }

    public var release: GlusterRelease { .closest(to: opVersion ?? 0) }

    /// Changes with each update of the package.
    public struct Stamp: Hashable, Sendable, Codable {
        public var directory: String
        public var files: Int
        /// The modification time of the newest file, in nanoseconds since 1970.
        public var newest: Int64

        private enum CodingKeys: String, CodingKey {
            case files, newest
            case directory = "folder"
        }

        /// The GlusterFS version.
        public var version: String { String(directory.split(separator: "/").last ?? "") }
    }

    /// A shared library and the xlator names that refer to it.
    struct Library: Hashable {
        var name: String
        var aliases: [String] = []
        var path: String
        var layout: GlusterRelease.XlatorLayout
    }

    /// Nil if GlusterFS is not installed.
    public static func installed() -> XlatorDirectory? {
        GlusterInstallation.find().map { XlatorDirectory(path: $0.modules) }
    }

    /// Returns nil if the directory contains no xlators.
    public func stamp() -> Stamp? {
        var stamp = Stamp(directory: path, files: 0, newest: 0)
        for (_, file) in files() {
            var status = stat()
            guard stat(file, &status) == 0 else { continue }
            let changed =
                Int64(status.st_mtim.tv_sec) * 1_000_000_000
                + Int64(status.st_mtim.tv_nsec)
            stamp.files += 1
            stamp.newest = max(stamp.newest, changed)
        }
        return stamp.files == 0 ? nil : stamp
    }

    /// Returns the libraries sorted by name. Symbolic links to a library become its aliases.
    func libraries() -> [Library] {
        var byPath: [String: Library] = [:]
        let files = files().map { ($0.name, $0.file, isLink: Self.isLink($0.file)) }
        // Regular files come first, so that a library is named after its file and not a link.
        for (name, file, _) in files.filter({ !$0.isLink }) + files.filter(\.isLink) {
            guard let real = Self.realPath(file) else { continue }
            if byPath[real] == nil {
                byPath[real] = Library(name: name, path: real, layout: release.xlatorLayout)
            } else {
                byPath[real]?.aliases.append(name)
            }
        }
        return byPath.values.sorted { $0.name < $1.name }
    }

    /// Returns xlator names, such as `cluster/afr`, and their files, sorted by name and capped at
    /// the limit.
    private func files() -> [(name: String, file: String)] {
        var found: [(name: String, file: String)] = []
        func add(_ directory: String, _ prefix: String) {
            for entry in Self.entries(of: directory) where entry.hasSuffix(".so") {
                let name = prefix + entry.dropLast(3)
                if XlatorTable.isName(name) { found.append((name, "\(directory)/\(entry)")) }
            }
        }
        add(path + "/xlator", "")
        for category in Self.entries(of: path + "/xlator")
        where Self.isDirectory("\(path)/xlator/\(category)") {
            add("\(path)/xlator/\(category)", category + "/")
        }
        add(path + "/rpc-transport", "rpc-transport/")
        return Array(found.sorted { $0.name < $1.name }.prefix(Limits.filesMax))
    }

    private static func entries(of directory: String) -> [String] {
        ((try? FileManager.default.contentsOfDirectory(atPath: directory)) ?? []).sorted()
    }

    private static func isDirectory(_ path: String) -> Bool {
        var status = stat()
        return stat(path, &status) == 0 && status.st_mode & S_IFMT == S_IFDIR
    }

    private static func isLink(_ path: String) -> Bool {
        var status = stat()
        return lstat(path, &status) == 0 && status.st_mode & S_IFMT == S_IFLNK
    }

    private static func realPath(_ path: String) -> String? {
        guard let real = realpath(path, nil) else { return nil }
        defer { free(real) }
        return String(cString: real)
    }
}

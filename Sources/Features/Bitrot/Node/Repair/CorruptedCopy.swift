import CLinux
import FeatureModel
import GD2Error
import Glibc
import GlusterModel
import HostSystem

/// Moves a corrupted copy out of the volume, into a directory on the same brick. The file always
/// keeps at least one link. Each method blocks on the disk, and is safe to repeat after a partial
/// run.
struct CorruptedCopy: Sendable {
    let handle: BrickHandle
    private let names: [String]
    /// The copy's path after it has been moved aside.
    let aside: String

    init(_ input: BitrotStep, on brick: BrickPath) throws(GD2Error) {
        for name in input.names where VolumePath(name)?.description != name || name == "/" {
            throw GD2Error(.invalid, "path \"\(name.prefix(200))\" \(VolumePath.form)")
        }
        handle = try BrickHandle(input.gfid, on: brick)
        names = input.names
        aside = "\(Self.directory(on: brick))/\(input.gfid).\(input.startedMs)"
    }

    var hasMoved: Bool { FileStatus(aside, followsLinks: false) != nil }

    /// Splits a path in the volume. The directory has no leading slash.
    static func split(_ name: String) -> (directory: String, leaf: String) {
        let parts = name.utf8.split(separator: UInt8(ascii: "/")).map {
            String(decoding: $0, as: UTF8.self)
        }
        return (parts.dropLast().joined(separator: "/"), parts.last ?? "")
    }

    func setAside() throws(GD2Error) {
        let directory = Self.directory(on: handle.brick)
        try check(mkdir(directory, 0o700), "create", directory, allowing: EEXIST)
        if !hasMoved { try check(link(handle.path, aside), "create", aside) }
        var copy = stat()
        try check(lstat(aside, &copy), "read", aside)
        let inode = copy.st_ino
        func remove(_ parent: Int32, _ leaf: String) -> Int32 {
            var found = stat()
            guard fstatat(parent, leaf, &found, AT_SYMLINK_NOFOLLOW) == 0 else { return -1 }
            return found.st_ino == inode ? unlinkat(parent, leaf, 0) : 0
        }
        for name in names {
            try check(inParent(of: name, remove), "remove", name, allowing: ENOENT)
        }
        try check(remove(AT_FDCWD, handle.path), "remove", handle.path, allowing: ENOENT)
        try check(lstat(aside, &copy), "read", aside)
        // A lookup of a remaining name would make the corrupted copy part of the volume again.
        guard copy.st_nlink == 1 else {
            throw GD2Error(
                .conflict,
                "the file was renamed or hard-linked during the repair; "
                    + "try again")
        }
        try check(unlink(entry), "remove", entry, allowing: ENOENT)
    }

    /// Reverses ``setAside()``, unless GlusterFS has already created the new copy.
    func putBack() throws(GD2Error) {
        guard let copy = FileStatus(aside, followsLinks: false) else {
            return try check(-1, "read", aside, allowing: ENOENT)
        }
        try check(link(aside, handle.path), "create", handle.path, allowing: EEXIST)
        guard FileStatus(handle.path, followsLinks: false) == copy else { return }
        for name in names {
            let result = inParent(of: name) { linkat(AT_FDCWD, aside, $0, $1, 0) }
            try check(result, "restore", name, allowing: EEXIST, ENOENT, ENOTDIR)
        }
        let file = open(entry, O_WRONLY | O_CREAT | O_CLOEXEC, 0o600)
        try check(file, "create", entry)
        close(file)
        try check(unlink(aside), "remove", aside)
    }

    private static func directory(on brick: BrickPath) -> String {
        "\(brick)/.glusterfs/gd2-corrupted"
    }

    private var entry: String { "\(BrickHandle.quarantine(of: handle.brick))/\(handle.gfid)" }

    /// Follows no symbolic links, because users control them.
    private func inParent(of name: String, _ call: (Int32, String) -> Int32) -> Int32 {
        let root = open("\(handle.brick)", O_RDONLY | O_DIRECTORY | O_CLOEXEC)
        guard root >= 0 else { return -1 }
        let (directory, leaf) = Self.split(name)
        let parent = gd2_open_directory_below(root, directory)
        let result = parent >= 0 ? call(parent, leaf) : -1
        let code = errno
        if parent >= 0 { close(parent) }
        close(root)
        errno = code
        return result
    }

    private func check(
        _ result: Int32, _ verb: String, _ path: @autoclosure () -> String,
        allowing codes: Int32...
    ) throws(GD2Error) {
        if result < 0, !codes.contains(errno) { throw BrickHandle.failure(verb, path()) }
    }
}

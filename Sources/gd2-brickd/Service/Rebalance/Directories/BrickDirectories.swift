import CoreFoundation
import GD2Error
import Glibc
import GlusterModel
import HostSystem
import VolumeData

/// The directories of a brick, by bucket (``MDSCalls``). Each has a symbolic link
/// `.glusterfs/XX/YY/GFID` to `../../XX/YY/PARENT/NAME` (GlusterFS posix-handle.c,
/// `posix_handle_soft`). All functions block.
struct BrickDirectories {
    struct Directory {
        let id: String
        /// The path within the volume.
        let names: [PinnedFile.Name]
        let file: PinnedFile

        var holdsShards: Bool { names.first == Array(".shard".utf8) }
        var path: String { names.map { "/" + String(decoding: $0, as: UTF8.self) }.joined() }
    }

    private static let rootID = "00000000-0000-0000-0000-000000000001"
    /// Ends a cycle of stale links.
    private static let depthMax = 2_048

    let root: PinnedFile

    init(_ brick: BrickPath) throws(FileError) {
        root = try PinnedFile(root: "\(brick)")
        // An empty mount point must not pass for a brick without directories.
        guard try root.attribute("trusted.glusterfs.volume-id") != nil else {
            throw FileError("\(brick)", "reading the volume ID", ENODATA)
        }
    }

    /// Runs `body` off the event loops, with a timeout for a disk that hangs.
    static func with<Value: Sendable>(
        _ brick: BrickPath, _ body: @escaping @Sendable (BrickDirectories) throws -> Value
    ) async throws(GD2Error) -> Value {
        let result = await CopyHandlers.onDisk(of: brick) { Result { try body(Self(brick)) } }
        guard let result else { throw GD2Error(.timedOut, "\(brick) is not responding") }
        do { return try result.get() } catch { throw GD2Error(.unavailable, "\(error)") }
    }

    /// Visits the existing buckets in order while `body` returns true. Returns where to resume.
    func visitBuckets(from start: Int, _ body: (Int) throws -> Bool) throws -> Int {
        for high in (0..<256).dropFirst(max(0, start) >> 8) {
            let lows = try entries(in: "\(root.path)/.glusterfs/\(Self.hex(high))")
                .compactMap { UInt8($0.text, radix: 16) }
            for bucket in lows.sorted().map({ high << 8 | Int($0) }) where bucket >= start {
                guard try body(bucket) else { return bucket + 1 }
            }
        }
        return MDSCalls.buckets
    }

    func path(ofBucket bucket: Int) -> String {
        "\(root.path)/.glusterfs/\(Self.hex(bucket >> 8))/\(Self.hex(bucket & 0xff))"
    }

    /// Omits the root, and directories that are removed during the visit.
    func forEach(in bucket: Int, _ body: (Directory) throws -> Void) throws {
        for entry in try entries(in: path(ofBucket: bucket))
        where entry.type == DT_LNK || entry.type == DT_UNKNOWN {
            do { try directory(entry.text).map(body) } catch let error as FileError
                where error.isGone
            {}
        }
    }

    /// Returns nil unless `id` is the GFID of a directory below the root.
    func directory(_ id: String) throws(FileError) -> Directory? {
        var (names, next) = ([PinnedFile.Name](), id)
        while next != Self.rootID {
            guard names.count < Self.depthMax, let link = try link(of: next) else { return nil }
            names.insert(link.name, at: 0)
            next = link.parent
        }
        // A link can be stale, and a user's symbolic link can imitate one.
        guard let top = names.first,
            !BrickPath.isGlusterMetadata(String(decoding: top, as: UTF8.self)),
            let file = try root.directory(at: names), try file.gfid() == id
        else { return nil }
        return Directory(id: id, names: names, file: file)
    }

    /// The attributes of the directory's link, not of the directory.
    func attributes(of directory: Directory) -> Xattrs {
        Xattrs(handle(of: directory.id), followsLinks: false)
    }

    /// Whether the directory was created or renamed on this brick since a Unix time.
    func isLinked(_ directory: Directory, since seconds: Int) -> Bool {
        var status = stat()
        return lstat(handle(of: directory.id), &status) == 0 && status.st_mtim.tv_sec >= seconds
    }

    private func handle(of id: String) -> String {
        "\(root.path)/.glusterfs/\(id.prefix(2))/\(id.dropFirst(2).prefix(2))/\(id)"
    }

    private func link(of id: String) throws(FileError) -> (parent: String, name: PinnedFile.Name)? {
        guard VolumeID(id) != nil else { return nil }
        let handle = handle(of: id)
        var target = [UInt8](repeating: 0, count: 512)
        let count = readlink(handle, &target, target.count)
        guard count >= 0 || errno == ENOENT || errno == EINVAL else {
            throw FileError(handle, "readlink", errno)
        }
        let parts = target.prefix(max(0, count)).split(separator: UInt8(ascii: "/"))
        guard parts.count == 6, !parts[5].elementsEqual("..".utf8), parts[5].count <= NAME_MAX
        else { return nil }
        return (String(decoding: parts[4], as: UTF8.self), Array(parts[5]))
    }

    private func entries(in path: String) throws(FileError) -> [DirectoryReader.Entry] {
        guard let reader = DirectoryReader(path) else {
            guard errno == ENOENT else { throw FileError(path, "opendir", errno) }
            return []
        }
        let entries = reader.filter { $0.type != DT_REG }
        if reader.hasFailed() { throw FileError(path, "readdir", errno) }
        return entries
    }

    private static let hexBytes = (0x100..<0x200).map { String(String($0, radix: 16).dropFirst()) }
    private static func hex(_ byte: Int) -> String { hexBytes[byte] }
}

/// GlusterFS's attributes.
extension PinnedFile {
    private static let mdsAttribute = "trusted.glusterfs.dht.mds"

    func gfid() throws(FileError) -> String? {
        guard let bytes = try attribute("trusted.gfid"), bytes.count == 16 else { return nil }
        let number = { (half: ArraySlice<UInt8>) in half.reduce(UInt64(0)) { $0 << 8 | UInt64($1) }
        }
        return "\(VolumeID(high: number(bytes.prefix(8)), low: number(bytes.suffix(8))))"
    }

    func isMDS() throws(FileError) -> Bool { try attribute(Self.mdsAttribute) != nil }

    /// The value counts unfinished attribute changes (dht-common.c, `dht_common_mark_mdsxattr`).
    func markAsMDS(mode: Xattrs.Mode = .create) throws(FileError) {
        try set(Self.mdsAttribute, to: [0, 0, 0, 0], mode: mode)
    }

    func hasWholeRange() throws(FileError) -> Bool {
        try attribute(RootHandlers.layoutAttribute)?.suffix(8) == RootHandlers.wholeRange.suffix(8)
    }

    /// True for a directory that a client created while the volume had one set.
    func needsMark() throws -> Bool { try !isMDS() && hasWholeRange() }
}

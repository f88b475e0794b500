import CoreFoundation
import FoundationEssentials
import Glibc
import GlusterModel
import HostSystem
import VolumeData

/// Reads the names on a brick for ``NameCalls``. It blocks on the disk, and returns nil if the disk
/// is unreadable.
struct BrickNames {
    private static let slash = UInt8(ascii: "/")
    /// A path may vanish at any time. One that is too long cannot be compared.
    private static let goneCodes = [ENOENT, ENOTDIR, ENAMETOOLONG]

    private let root: [UInt8]

    init(_ brick: BrickPath) { root = Array("\(brick)/".utf8) }

    func page(from cursor: NameCalls.Cursor, bytes: Int, until deadline: ContinuousClock.Instant)
        -> NameCalls.Page?
    {
        guard var (names, offsets) = levels(of: cursor) else { return nil }
        var (paths, used) = (NameCalls.Paths(), 0)
        repeat {
            let directory = names.flatMap { $0 + [Self.slash] }
            let reader = logged(
                "opendir", text(directory), DirectoryReader(bytes: root + directory))
            guard reader != nil || !names.isEmpty && Self.goneCodes.contains(errno) else {
                return nil
            }
            reader?.seek(to: offsets[names.count])
            var isAtEnd = true
            while isAtEnd, let reader, let entry = reader.next() {
                offsets[names.count] = reader.position
                if names.isEmpty, BrickDirectory.isInternal(entry.text) || entry.text == ".zfs" {
                    continue
                }
                paths += directory + entry.name + [0]
                used += max(directory.count + entry.name.count + 1, HealLimits.nameBytesMin)
                let descends =
                    entry.type == DT_UNKNOWN
                    ? isDirectory(directory + entry.name) != false : entry.type == DT_DIR
                if descends {
                    names.append(entry.name)
                    offsets.append(0)
                }
                isAtEnd = !descends && used < bytes
            }
            if reader?.hasFailed() == true { return nil }
            guard isAtEnd else { continue }
            guard names.popLast() != nil else { return NameCalls.Page(paths: paths, next: nil) }
            offsets.removeLast()
        } while used < bytes && ContinuousClock.now < deadline
        var next = NameCalls.Cursor()
        (next.directory, next.offsets) = (Data(names.joined(separator: [Self.slash])), offsets)
        return NameCalls.Page(paths: paths, next: next)
    }

    /// A file without a GFID was not written through GlusterFS, which does not heal it.
    func absent(_ paths: NameCalls.Paths) -> NameCalls.Paths? {
        var absent = NameCalls.Paths()
        for path in paths.split(separator: 0) {
            let file = Xattrs(bytes: root + path, followsLinks: false)
            guard !file.logging(expecting: Self.goneCodes).has("trusted.gfid") else { continue }
            guard errno == ENODATA || Self.goneCodes.contains(errno) else { return nil }
            if errno != ENAMETOOLONG { absent += path + [0] }
        }
        return absent
    }

    /// Drops the levels that are no longer directories of this brick.
    private func levels(of cursor: NameCalls.Cursor) -> (names: [[UInt8]], offsets: [Int])? {
        let wanted = cursor.directory.split(separator: Self.slash).map(Array.init)
        guard cursor.offsets.count == wanted.count + 1 else { return nil }
        var (path, count) = ([UInt8](), 0)
        for name in wanted {
            path += name
            guard !name.elementsEqual("..".utf8), !name.contains(0),
                let isDirectory = isDirectory(path)
            else { return nil }
            guard isDirectory else { break }
            path.append(Self.slash)
            count += 1
        }
        return (Array(wanted.prefix(count)), Array(cursor.offsets.prefix(count + 1)))
    }

    private func isDirectory(_ path: [UInt8]) -> Bool? {
        var status = stat()
        let result = lstat(root + path + [0], &status)
        guard logged("lstat", text(path), result, expecting: Self.goneCodes) == 0 else {
            return Self.goneCodes.contains(errno) ? false : nil
        }
        return status.st_mode & S_IFMT == S_IFDIR
    }

    private func text(_ path: [UInt8]) -> String { String(decoding: root + path, as: UTF8.self) }
}

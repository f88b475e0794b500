import Formats
import Glibc

/// A mounted file system (proc_pid_mountinfo(5)). Reading the table never waits for a disk.
struct DiskMount: Hashable, Sendable {
    var id: String
    /// `MAJOR:MINOR`. For btrfs and ZFS, this is not the number of a block device.
    var number: String
    var point: String
    var source: String
    /// True for a read-only view of a writable file system, such as `/usr` in gd2-brickd's sandbox.
    var isProtected: Bool

    static func current() -> [DiskMount] { all(in: text(of: "/proc/self/mountinfo") ?? "") }

    static func all(in table: String) -> [DiskMount] {
        table.nonEmptyLines.compactMap { line -> DiskMount? in
            let fields = line.split(separator: " ").map { String($0) }
            guard let end = fields.firstIndex(of: "-"), end >= 6, end + 3 < fields.count else {
                return nil
            }
            return DiskMount(
                id: fields[0], number: fields[2], point: fields[4], source: fields[end + 2],
                isProtected: fields[5].hasPrefix("ro") && fields[end + 3].hasPrefix("rw"))
        }
    }

    /// The block device's count of completed writes (Linux Documentation/block/stat.rst), or nil
    /// if the file system has no such device.
    var completedWrites: UInt64? {
        let name = source.split(separator: "/").last ?? ""
        let counters =
            Self.text(of: "/sys/dev/block/\(number)/stat")
            ?? Self.text(of: "/sys/class/block/\(name)/stat")
        return counters?.split(separator: " ").dropFirst(4).first.flatMap { UInt64($0) }
    }

    private static func text(of path: String) -> String? {
        guard let file = fopen(path, "re") else { return nil }
        defer { fclose(file) }
        var (all, buffer) = ([UInt8](), [UInt8](repeating: 0, count: 4_096))
        while all.count < DiskLimits.fileBytesMax {
            let count = fread(&buffer, 1, buffer.count, file)
            if count == 0 { break }
            all += buffer.prefix(count)
        }
        return String(decoding: all, as: UTF8.self)
    }
}

/// Finds the file system of a path that has no symbolic links.
struct DiskMounts: Sendable {
    private let byPoint: [String: DiskMount]

    /// A later mount hides an earlier one at the same point.
    init(_ mounts: [DiskMount] = DiskMount.current()) {
        byPoint = Dictionary(mounts.map { ($0.point, $0) }) { $1 }
    }

    func containing(_ path: String) -> DiskMount? {
        var rest = path[...]
        while let slash = rest.lastIndex(of: "/") {
            if let mount = byPoint[String(rest)] { return mount }
            rest = rest[..<slash]
        }
        return byPoint["/"]
    }
}

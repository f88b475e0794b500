/// The mounts of this process's namespace, from /proc/self/mountinfo (proc_pid_mountinfo(5)).
package struct MountTable: Sendable {
    package struct Entry: Hashable, Sendable {
        /// `MAJOR:MINOR`, which a client's mount shares with all its bind mounts.
        package var device: String
        /// The directory of the file system that is mounted.
        package var root: String
        package var point: String
        package var flags: Set<String>
        package var type: String
        /// `HOST:VOLUME` for GlusterFS.
        package var source: String

        var isGluster: Bool { type == "fuse.glusterfs" }

        /// The kernel adds this to the root of a mount whose directory entry it has dropped.
        static let droppedSuffix = "//deleted"

        /// The mounted directory, relative to the root of its file system.
        var path: String { String(root.replacing(Self.droppedSuffix, with: "").dropFirst()) }

        /// Whether this is a mount of the directory, which may since have been deleted.
        func shows(_ handle: ClaimHandle) -> Bool {
            source.hasSuffix(":" + handle.volume) && path == handle.path
        }
    }

    package var entries: [Entry]

    package init(entries: [Entry]) { self.entries = entries }

    /// Returns nil if a line is malformed, because a missing entry would look like an unused mount.
    init?(parsing bytes: [UInt8]) {
        entries = []
        for line in bytes.split(separator: UInt8(ascii: "\n")) {
            let fields = line.split(separator: UInt8(ascii: " "), omittingEmptySubsequences: false)
            guard let dash = fields.dropFirst(6).firstIndex(of: [UInt8(ascii: "-")]),
                dash + 2 < fields.count
            else { return nil }
            entries.append(
                Entry(
                    device: Self.text(fields[2]), root: Self.text(fields[3]),
                    point: Self.text(fields[4]),
                    flags: Set(fields[5].split(separator: UInt8(ascii: ",")).map(Self.text)),
                    type: Self.text(fields[dash + 1]), source: Self.text(fields[dash + 2])))
        }
    }

    /// The topmost mount at `point`.
    subscript(point: String) -> Entry? { entries.last { $0.point == point } }

    /// The kernel writes spaces, tabs, newlines and backslashes as three octal digits.
    private static func text(_ field: ArraySlice<UInt8>) -> String {
        var (rest, bytes) = (field, [UInt8]())
        while let byte = rest.popFirst() {
            guard byte == UInt8(ascii: "\\"), rest.count >= 3,
                let escaped = UInt8(String(decoding: rest.prefix(3), as: UTF8.self), radix: 8)
            else {
                bytes.append(byte)
                continue
            }
            bytes.append(escaped)
            rest = rest.dropFirst(3)
        }
        return String(decoding: bytes, as: UTF8.self)
    }
}

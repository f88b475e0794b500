public import Feature
import Formats
public import GD2Error

/// A ZFS dataset, as reported by zfs-list(8).
public struct ZFSDataset: Hashable, Sendable {
    static let listing = [
        "list", "-H", "-r", "-t", "filesystem,volume", "-o",
        "name,mountpoint,mounted,canmount,origin",
    ]

    public var name: String
    /// Nil unless ZFS mounts the dataset automatically.
    public var mountPoint: String?
    public var isMounted: Bool
    /// The snapshot that this dataset was cloned from.
    var origin: String?

    public var pool: String { String(name.prefix { $0 != "/" }) }

    /// Returns the dataset that contains `path`, and whether that dataset has children.
    public static func containing(_ path: String, on node: any NodeTools) async throws(GD2Error)
        -> (dataset: ZFSDataset, hasChildren: Bool)
    {
        // `zfs list PATH` finds the mount by its device number, which fails in zfs-fuse if the
        // minor number is above 255. With stacked mounts, findmnt(8) prints the visible one last.
        let sources = try await node.runChecked(
            "/bin/findmnt", ["-nlv", "-o", "SOURCE", "--target", path], within: Limits.report
        ).output
        guard let name = sources.nonEmptyLines.last, !name.hasPrefix("/") else {
            throw GD2Error(.invalid, "\(path) is not on a mounted ZFS dataset")
        }
        let text = try await node.runChecked(
            ZFSPool.program, listing + [String(name)], within: Limits.report
        ).output
        let family = try all(in: text)
        guard let dataset = family.first else { throw invalid(text) }
        return (dataset, family.count > 1)
    }

    /// Returns the full name of the dataset `leaf` under the same parent as `name`.
    public static func sibling(of name: String, _ leaf: String) -> String {
        "\(name[..<(name.lastIndex(of: "/") ?? name.endIndex)])/\(leaf)"
    }

    static func all(in text: String) throws(GD2Error) -> [ZFSDataset] {
        try rows(in: text, columns: 5).map { row in
            ZFSDataset(
                name: row[0], mountPoint: row[1].hasPrefix("/") && row[3] == "on" ? row[1] : nil,
                isMounted: row[2] == "yes", origin: row[4] == "-" ? nil : row[4])
        }
    }

    /// With `-H`, a single tab separates the columns.
    static func rows(in text: String, columns: Int) throws(GD2Error) -> [[String]] {
        try text.nonEmptyLines.map { line throws(GD2Error) in
            let row = line.split(
                separator: "\t", maxSplits: columns - 1, omittingEmptySubsequences: false)
            guard row.count == columns else { throw invalid(String(line)) }
            return row.map(String.init)
        }
    }

    static func invalid(_ text: String) -> GD2Error {
        GD2Error(.unavailable, "cannot parse the output of zfs: \(text.prefix(200))")
    }
}

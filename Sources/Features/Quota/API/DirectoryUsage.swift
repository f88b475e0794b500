/// The quota limits and usage of a directory.
public struct DirectoryUsage: Hashable, Sendable, Codable {
    /// Path from the root of the volume.
    public var path: String
    /// GFID of the directory, which does not change when it is renamed.
    public var gfid: String
    /// Bytes used in the directory tree. Absent if the usage is unknown.
    public var size: Int64?
    /// Number of files in the directory tree. Absent if the usage is unknown.
    public var files: Int64?
    /// Number of directories in the tree, including this one. Absent if the usage is unknown.
    public var directories: Int64?
    /// The limit on bytes. Absent if none is set.
    public var sizeLimit: LimitState?
    /// The limit on files and directories together. Absent if none is set.
    public var objectLimit: LimitState?

    public init(path: String, gfid: String) {
        self.path = path
        self.gfid = gfid
    }

    enum CodingKeys: String, CodingKey {
        case path, gfid, size, files, directories
        case sizeLimit = "size-limit"
        case objectLimit = "object-limit"
    }
}

/// A quota limit and how much of it is left.
public struct LimitState: Hashable, Sendable, Codable {
    /// The hard limit, in bytes or in files and directories.
    public var limit: Int64
    /// The soft limit, as a percentage of `limit`. Bricks log warnings above it.
    public var softPercent: Int
    /// True if the soft limit is the volume's default.
    public var isDefaultPercent: Bool
    /// What is left of `limit`. Absent if the usage is unknown.
    public var available: Int64?
    /// True if the soft limit is exceeded. Absent if the usage is unknown.
    public var isSoftExceeded: Bool?
    /// True if the hard limit is exceeded. Absent if the usage is unknown.
    public var isExceeded: Bool?

    /// Computes the state as `gluster volume quota NAME list` does (cli-rpc-ops.c,
    /// print_quota_list_output).
    public init(limit: Int64, softPercent: Int?, preset: Int, used: Int64?) {
        self.limit = limit
        self.softPercent = softPercent ?? preset
        isDefaultPercent = softPercent == nil
        guard let used else { return }
        available = max(limit - used, 0)
        isExceeded = used >= limit
        isSoftExceeded = used >= limit || used > soft
    }

    /// The usage above which bricks log warnings.
    public var soft: Int64 { Int64(Double(limit) * Double(softPercent) / 100) }

    enum CodingKeys: String, CodingKey {
        case limit, available
        case softPercent = "soft-limit-percent"
        case isDefaultPercent = "soft-limit-is-default"
        case isSoftExceeded = "soft-limit-exceeded"
        case isExceeded = "limit-exceeded"
    }
}

/// A request to resolve a split-brain.
///
/// Follows GlusterD2.
public struct SplitBrainReq: Hashable, Sendable, Codable {
    /// Path from the root of the volume, or `gfid:GFID`. Omit it with `source-brick` for all files.
    public var filename: String?
    /// For `source-brick`, the peer of the brick whose copies are kept.
    public var hostname: String?
    /// For `source-brick`, the path of the brick whose copies are kept.
    public var brickname: String?

    public init(filename: String? = nil, hostname: String? = nil, brickname: String? = nil) {
        self.filename = filename
        self.hostname = hostname
        self.brickname = brickname
    }
}

/// How the source copy of a file in split-brain is chosen.
public enum SplitBrainChoice: String, Hashable, Sendable, Codable, CaseIterable {
    case latestMtime = "latest-mtime"
    case biggerFile = "bigger-file"
    case sourceBrick = "source-brick"
}

/// The result of healing a file.
///
/// GlusterD2's response is empty.
public struct SplitBrainInfo: Hashable, Sendable, Codable {
    /// True if the heal has finished, false if it continues in the background.
    public var isHealed: Bool
    /// The start of glfsheal's output. Absent if glfsheal did not run to completion.
    public var output: String?

    public init(isHealed: Bool, output: String? = nil) {
        self.isHealed = isHealed
        self.output = output
    }

    enum CodingKeys: String, CodingKey {
        case output
        case isHealed = "healed"
    }
}

/// A request to heal one file or directory.
public struct HealFileReq: Hashable, Sendable, Codable {
    /// Path from the root of the volume.
    public var path: String

    public init(path: String) { self.path = path }
}

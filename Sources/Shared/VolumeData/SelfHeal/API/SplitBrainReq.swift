/// GD2's body of `POST /v1/volumes/{volume}/split-brain/{operation}`.
public struct SplitBrainReq: Hashable, Sendable, Codable {
    /// The file, from the volume's root, or `gfid:` with its id; nil for `source-brick`: all files.
    public var filename: String?
    /// The brick whose copies are kept, for `source-brick`.
    public var hostname: String?
    public var brickname: String?

    public init(filename: String? = nil, hostname: String? = nil, brickname: String? = nil) {
        self.filename = filename
        self.hostname = hostname
        self.brickname = brickname
    }
}

/// Which copy is kept.
public enum SplitBrainChoice: String, Hashable, Sendable, Codable, CaseIterable {
    case latestMtime = "latest-mtime"
    case biggerFile = "bigger-file"
    case sourceBrick = "source-brick"
}

/// Not in GD2, whose answer is empty.
public struct SplitBrainInfo: Hashable, Sendable, Codable {
    /// Else it is being done: a large file takes long.
    public var isHealed: Bool

    public init(isHealed: Bool) { self.isHealed = isHealed }

    enum CodingKeys: String, CodingKey { case isHealed = "healed" }
}

/// `POST /v1/volumes/{volume}/heal-file`. Not in GD2.
public struct HealFileReq: Hashable, Sendable, Codable {
    /// From the volume's root.
    public var path: String

    public init(path: String) { self.path = path }
}

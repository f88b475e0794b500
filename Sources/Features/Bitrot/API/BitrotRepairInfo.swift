/// A request to repair corrupted files. Each request runs for only a few seconds.
public struct BitrotRepairReq: Hashable, Sendable, Codable {
    /// The `next` field of the previous response. Omit it in the first request.
    public var after: String?

    public init(after: String? = nil) { self.after = after }
}

/// The result of one repair request.
public struct BitrotRepairInfo: Hashable, Sendable, Codable {
    /// The corrupted copies that this request handled.
    public var files: [BitrotRepairResult]
    /// Nodes whose corrupted files could not be listed.
    public var missing: [MissingScrubber]
    /// Present if work remains. Repeat the request with this value, which may be empty, as `after`.
    public var next: String?

    /// Creates a result that has no files yet.
    public init() { (files, missing, next) = ([], [], nil) }

    enum CodingKeys: String, CodingKey {
        case files, next
        case missing = "missing-nodes"
    }
}

/// The result of repairing one corrupted copy of a file.
public struct BitrotRepairResult: Hashable, Sendable, Codable {
    /// GFID of the file.
    public var gfid: String
    /// The copy as `NODE:/BRICK/PATH`, or with the GFID if its path is unknown.
    public var name: String
    /// Why the copy was not repaired. Absent if it was moved aside and is healing.
    public var problem: String?

    public init(gfid: String, name: String, problem: String? = nil) {
        self.gfid = gfid
        self.name = name
        self.problem = problem
    }
}

public import RESTAPI

/// A request to rebuild the bricks of a failed disk on a new disk at the same path.
public struct DiskReplaceReq: Hashable, Sendable, Codable {
    /// ID, name or address of the disk's node.
    public var peer: String
    /// Path of a device, or the mount point of a disk with bricks that gd2 did not create.
    public var path: String
    /// Repeat the value of `path` to allow destroying existing data on a new disk below `/dev`.
    public var wipe: String?
    /// Accept a directory that is not a mount point.
    public var force: Bool?
    /// Discard any changes that only the old disk had.
    public var failed: Bool?
    /// Rebuild the bricks even if files may be lost. A dry run lists the loss.
    public var discardData: Bool?
    /// Unreachable nodes to fence, as when replacing a brick.
    public var fence: [String]?

    public init(peer: String, path: String) {
        self.peer = peer
        self.path = path
    }

    enum CodingKeys: String, CodingKey {
        case peer, path, wipe, force, failed, fence
        case discardData = "discard-data"
    }
}

/// A disk replacement that has started.
public struct DiskReplaceInfo: Hashable, Sendable, Codable {
    /// ID of the job that rebuilds the bricks. Absent if there is no brick to rebuild.
    public var job: String?
    /// For each lost brick that the job cannot rebuild, the reason and the next step.
    public var skipped: [String]

    public init(job: String?, skipped: [String]) {
        self.job = job
        self.skipped = skipped
    }
}

extension API {
    public static let diskReplace = APIRoute<Void, DiskReplaceReq, DiskReplaceInfo>(
        "DiskReplace", .post, "/v1/disk-replacements",
        "Rebuild the bricks of a failed disk on a new disk at the same path.")
}

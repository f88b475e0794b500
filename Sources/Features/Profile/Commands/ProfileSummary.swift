import FeatureAPI
import RESTAPI

/// The kind of I/O that dominates a profile.
enum ProfileWorkload: String, Hashable, Sendable, Encodable {
    case smallFiles = "small-files"
    case vmImages = "vm-images"
    case largeFiles = "large-files"
    case mixed
    /// The profile has too few operations to classify.
    case unknown
}

/// The cumulative profiles of a volume's data bricks, added up and classified.
struct ProfileSummary: Hashable, Sendable {
    /// A brick that returned no usable profile.
    struct MissingBrick: Hashable, Sendable, Encodable {
        var name: String
        var message: String
    }

    /// Each workload's percentage of the metadata and data operations.
    struct Shares: Hashable, Sendable, Encodable {
        var smallFiles: Int
        var vmImages: Int
        var largeFiles: Int

        enum CodingKeys: String, CodingKey {
            case smallFiles = "small-files"
            case vmImages = "vm-images"
            case largeFiles = "large-files"
        }
    }

    /// The number of operations that the busiest brick needs for a classification.
    static let minimumOperations = 500
    /// A workload dominates at or above this share.
    private static let dominantPercent = 70
    /// A FUSE client's maximum request size. Sequential I/O is split into requests of this size.
    private static let largeBytes = 131_072.0
    /// Up to this many reads or writes per opened file count as small-file I/O.
    private static let transfersPerSmallFile = 2

    private static let entryCalls = [
        "CREATE", "MKNOD", "MKDIR", "LINK", "SYMLINK", "RENAME", "UNLINK", "RMDIR",
    ]
    private static let metadataCalls =
        entryCalls + [
            "LOOKUP", "STAT", "SETATTR", "READLINK", "OPEN", "OPENDIR", "READDIR", "READDIRP",
        ]
    /// Callbacks inside the brick and notifications to clients, which io-stats also counts.
    private static let internalPrefixes = ["FORGET", "RELEASE", "UPCALL", "CI_", "LEASE_RECALL"]

    private(set) var missing: [MissingBrick] = []
    /// The number of data bricks that returned a profile.
    private(set) var bricks = 0
    /// The longest period that a brick reported.
    private(set) var seconds: Int64 = 0
    /// The number of metadata and data operations on the busiest brick.
    private(set) var busiestOperations = 0
    private var hits: [String: Int] = [:]
    private var blocks = 0.0
    private var largeBlocks = 0.0

    init(_ profiles: [BrickProfileInfo], of volume: VolumeInfo) {
        // An arbiter receives one byte for each write, whatever its size.
        let arbiters = Set(
            volume.subvols.flatMap(\.bricks).filter { $0.type != .brick }
                .map { "\($0.peerID):\($0.path)" })
        for profile in profiles where !arbiters.contains(profile.brickName) {
            guard let stats = profile.cumulative, let counts = Self.counts(in: stats) else {
                let message = profile.message ?? "the brick returned no valid statistics"
                missing.append(MissingBrick(name: profile.name, message: message))
                continue
            }
            add(stats, counts, fragments: volume.disperseDataCount ?? 1)
        }
    }

    /// All requests from clients, including locks.
    var requests: Int {
        hits.filter { call in !Self.internalPrefixes.contains { call.key.hasPrefix($0) } }
            .values.reduce(0, +)
    }

    /// Nil if there are too few operations.
    var shares: Shares? {
        guard busiestOperations >= Self.minimumOperations else { return nil }
        let (metadata, transfers) = (total(Self.metadataCalls), total(["READ", "WRITE"]))
        let large = blocks > 0 ? Int(Double(transfers) * largeBlocks / blocks) : 0
        let ofSmallFiles = min(transfers, total(["CREATE", "OPEN"]) * Self.transfersPerSmallFile)
        let ofImages = max(0, transfers - large - ofSmallFiles)
        let all = metadata + transfers
        return Shares(
            smallFiles: Self.percent(metadata + ofSmallFiles, of: all),
            vmImages: Self.percent(ofImages, of: all),
            largeFiles: Self.percent(transfers - ofSmallFiles - ofImages, of: all))
    }

    var workload: ProfileWorkload {
        guard let shares else { return .unknown }
        if shares.smallFiles >= Self.dominantPercent { return .smallFiles }
        if shares.vmImages >= Self.dominantPercent { return .vmImages }
        return shares.largeFiles >= Self.dominantPercent ? .largeFiles : .mixed
    }

    /// The percentage of requests that a metadata cache could save at best. Each change to a
    /// directory needs a lookup, with or without a cache.
    var cacheablePercent: Int {
        Self.percent(max(0, total(["LOOKUP", "STAT"]) - total(Self.entryCalls)), of: requests)
    }

    /// True if most block sizes date from before profiling started. io-stats always counts them
    /// (`ios_bump_write` in io-stats.c), but counts operations only while profiling is on.
    var hasOlderBlocks: Bool { blocks > 2 * Double(total(["READ", "WRITE"])) }

    private mutating func add(_ stats: ProfileStats, _ counts: [String: Int], fragments: Int) {
        bricks += 1
        seconds = max(seconds, Int64(stats.duration) ?? 0)
        hits.merge(counts, uniquingKeysWith: +)
        let operations = (Self.metadataCalls + ["READ", "WRITE"]).compactMap { counts[$0] }
        busiestOperations = max(busiestOperations, operations.reduce(0, +))
        for range in stats.blocks {
            let count = Double(range.reads) + Double(range.writes)
            blocks += count
            // A range ends at twice its size, and a dispersed brick receives only one fragment.
            if 2 * Double(range.size) * Double(fragments) > Self.largeBytes { largeBlocks += count }
        }
    }

    private func total(_ calls: [String]) -> Int { calls.compactMap { hits[$0] }.reduce(0, +) }

    /// Returns nil if a count is not a number, or is so large that sums could overflow.
    private static func counts(in stats: ProfileStats) -> [String: Int]? {
        var counts: [String: Int] = [:]
        for (name, call) in stats.calls ?? [:] {
            guard let count = Int(call.hits), count >= 0, count < (1 << 44) else { return nil }
            counts[name] = count
        }
        return counts
    }

    private static func percent(_ part: Int, of whole: Int) -> Int {
        whole > 0 ? Int((100 * Double(part) / Double(whole)).rounded()) : 0
    }
}

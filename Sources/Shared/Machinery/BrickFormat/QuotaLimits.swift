/// A directory's quota limits, stored under its GFID. A record without limits means that they are
/// being removed.
public struct QuotaLimits: Hashable, Sendable, Codable {
    public struct Limit: Hashable, Sendable, Codable {
        public var hard: Int64
        /// Nil means the volume's default.
        public var softPercent: Int?

        public init(hard: Int64, softPercent: Int? = nil) {
            self.hard = hard
            self.softPercent = softPercent
        }
    }

    /// The directory's path when a limit was last set.
    public var path: String
    public var size: Limit?
    public var objects: Limit?

    /// The feature that owns these records, and the name of the task on volumes with quota.
    public static let feature = "quota"

    /// That task's command if glusterd has already counted the files on the existing bricks.
    public static let isCounted = "counted"

    private static let sizeName = "trusted.glusterfs.quota.limit-set"
    private static let objectsName = "trusted.glusterfs.quota.limit-objects"

    public init(path: String) { self.path = path }

    public var isEmpty: Bool { size == nil && objects == nil }

    /// Extended attributes of the directory, nil for one that it must not have.
    public var attributes: [String: [UInt8]?] {
        [Self.sizeName: size?.attribute, Self.objectsName: objects?.attribute]
    }

    /// Fails if the directory's attributes hold no limit.
    public init?(path: String, attribute: (String) -> [UInt8]?) {
        self.init(path: path)
        size = attribute(Self.sizeName).flatMap(Limit.init)
        objects = attribute(Self.objectsName).flatMap(Limit.init)
        if isEmpty { return nil }
    }
}

/// xlators/features/quota/src/quota.h, `quota_limits_t`: two numbers in network order, -1 for no
/// soft limit of its own.
extension QuotaLimits.Limit {
    fileprivate var attribute: [UInt8] {
        [hard, Int64(softPercent ?? -1)].flatMap { number in
            (0..<8).map { UInt8(truncatingIfNeeded: number >> (56 - 8 * $0)) }
        }
    }

    fileprivate init?(_ attribute: [UInt8]) {
        // GlusterFS 3.3 stored only the first number.
        guard [8, 16].contains(attribute.count) else { return nil }
        let numbers = stride(from: 0, to: attribute.count, by: 8).map { start in
            attribute[start..<start + 8].reduce(Int64(0)) { $0 << 8 | Int64($1) }
        }
        guard numbers[0] > 0 else { return nil }
        let percent = numbers.last ?? -1
        self.init(
            hard: numbers[0],
            softPercent: numbers.count == 2 && (0...100).contains(percent) ? Int(percent) : nil)
    }
}

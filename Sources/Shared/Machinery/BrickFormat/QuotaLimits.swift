/// What a directory may hold, as the store keeps it under the directory's gfid. One without limits
/// says that they are being removed.
public struct QuotaLimits: Hashable, Sendable, Codable {
    public struct Limit: Hashable, Sendable, Codable {
        public var hard: Int64
        /// Nil: the volume's.
        public var softPercent: Int?

        public init(hard: Int64, softPercent: Int? = nil) {
            self.hard = hard
            self.softPercent = softPercent
        }
    }

    /// Where it was when a limit was set last.
    public var path: String
    public var size: Limit?
    public var objects: Limit?

    /// The feature that keeps them; also the name of the task of volumes that have quota.
    public static let feature = "quota"

    /// The command of that task when the files of the bricks that there are have been counted
    /// already, by glusterd.
    public static let isCounted = "counted"

    private static let sizeName = "trusted.glusterfs.quota.limit-set"
    private static let objectsName = "trusted.glusterfs.quota.limit-objects"

    public init(path: String) { self.path = path }

    public var isEmpty: Bool { size == nil && objects == nil }

    /// Extended attributes of the directory, nil for one that it must not have.
    public var attributes: [String: [UInt8]?] {
        [Self.sizeName: size?.attribute, Self.objectsName: objects?.attribute]
    }

    /// Nil: the attributes of a directory hold no limit.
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
        // GlusterFS 3.3 had the first number alone.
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

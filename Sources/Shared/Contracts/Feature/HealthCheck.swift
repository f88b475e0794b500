public import GD2Error
public import GlusterModel

/// One of a feature's checks for `glustercli doctor`.
public struct HealthCheck: Sendable {
    /// A noun that can follow "cannot check": `backups`.
    public let subject: String
    /// The codes of its findings. They do not count as resolved while the check cannot run.
    public let codes: Set<String>
    /// Throws if the check cannot run, which doctor reports as `NOT_CHECKED`. If only a part fails,
    /// returns a `FeatureFinding.notChecked` for that part.
    public let examine: @Sendable (any VolumeCore) async throws(GD2Error) -> [FeatureFinding]

    public init(
        _ subject: String, codes: Set<String>,
        examine: @escaping @Sendable (any VolumeCore) async throws(GD2Error) -> [FeatureFinding]
    ) {
        self.subject = subject
        self.codes = codes
        self.examine = examine
    }
}

/// The problems that a check may have missed. They do not count as resolved.
public struct CheckGap: Hashable, Sendable {
    /// Nil stands for all codes of the check.
    public let codes: Set<String>?
    /// False if the gap is limited to the volume of its finding.
    public let isClusterWide: Bool

    public init(hiding codes: Set<String>? = nil, isClusterWide: Bool = false) {
        self.codes = codes
        self.isClusterWide = isClusterWide
    }
}

extension FeatureFinding {
    /// Keeps problems open without reporting a new one, for a cause that is reported separately.
    public static func skipped(_ volume: VolumeName, gap: CheckGap = CheckGap()) -> FeatureFinding {
        var finding = FeatureFinding(
            code: "NOT_CHECKED", isError: false, volume: volume, why: "", next: "", command: "")
        finding.isReported = false
        return finding.with(gap)
    }

    public func with(_ gap: CheckGap) -> FeatureFinding {
        var finding = self
        finding.gap = gap
        return finding
    }

    /// Reports that a check failed for one volume. `node` is the node whose query failed, if any.
    public static func notChecked(
        _ subject: String, of volume: VolumeName, on node: String?, cause: String, command: String
    ) -> FeatureFinding {
        let place = node.map { " on \($0)" } ?? ""
        let advice = node == nil ? "" : "check gd2-brickd and the disks\(place); "
        var finding = FeatureFinding(
            code: "NOT_CHECKED", isError: false, volume: volume,
            why: "cannot check \(subject)\(place): \(cause)", next: advice + "for details, run",
            command: command)
        finding.node = node
        return finding.with(CheckGap())
    }
}

/// The effect of a hypothetical failure, combined with any current failures.
public struct WhatIfInfo: Hashable, Sendable, Codable {
    /// What fails, such as `node h2`, `zone east` or `device h2:/dev/sdb`.
    public var failure: String
    /// The started volumes that would lose bricks, the worst affected first.
    public var volumes: [WhatIfVolume]

    public init(failure: String, volumes: [WhatIfVolume]) {
        self.failure = failure
        self.volumes = volumes
    }
}

/// The effect of a failure on one volume.
public struct WhatIfVolume: Hashable, Sendable, Codable {
    /// Whether lost bricks could be rebuilt. `automatic` means that repair would rebuild them if it
    /// is enabled, and `manual` that their files survive but an administrator must act. `unknown`
    /// means that the caller's role hides how much space is free. `no-space` means that no device
    /// is suitable, and `impossible` that no complete copy would remain.
    public enum Rebuild: String, Sendable, Codable, CaseIterable {
        case automatic
        case unknown, manual
        case noSpace = "no-space"
        case impossible
    }

    /// Name of the volume.
    public var name: String
    /// The current state, based on its bricks: `healthy`, `degraded` or `unavailable`.
    public var before: String
    /// The state after the failure: `degraded` or `unavailable`.
    public var after: String
    /// Number of further node failures that the volume would tolerate.
    public var toleratedFailures: Int
    /// Whether the lost bricks could be rebuilt. If they differ, this is the worst outcome.
    public var rebuild: Rebuild
    /// Why `rebuild` is not `automatic`.
    public var reason: String?

    public init(
        name: String, before: String, after: String, toleratedFailures: Int, rebuild: Rebuild,
        reason: String?
    ) {
        self.name = name
        self.before = before
        self.after = after
        self.toleratedFailures = toleratedFailures
        self.rebuild = rebuild
        self.reason = reason
    }

    enum CodingKeys: String, CodingKey {
        case name, before, after, rebuild, reason
        case toleratedFailures = "tolerated-failures"
    }
}

/// The health of all volumes, in a response whose size does not depend on their number.
public struct HealthSummary: Hashable, Sendable, Codable {
    /// Number of volumes, including those that are not started.
    public var volumes: Int
    /// Number of started volumes in each condition, such as `healthy` or `degraded`.
    public var conditions: [String: Int]
    /// Up to ten started volumes: the least healthy first, then the fullest.
    public var worst: [VolumeHealthInfo]

    public init(volumes: Int, conditions: [String: Int], worst: [VolumeHealthInfo]) {
        self.volumes = volumes
        self.conditions = conditions
        self.worst = worst
    }
}

import CLIClient
import Formats
import RESTAPI

extension VolumeHealthInfo {
    /// The date on which the volume will be full, as `2026-01-31`.
    var fullDate: String? { fullAt.map { String(TimeText.utc($0).prefix(10)) } }

    /// For example `degraded, cannot tolerate another node failure`.
    var conditionText: String {
        guard let condition else { return state }
        guard let count = toleratedFailures, condition != "unavailable" else { return condition }
        return "\(condition), "
            + (count == 0
                ? "cannot tolerate another node failure"
                : "can tolerate \(count.counted("more node failure"))")
    }
}

extension SizeInfo {
    /// As `df` computes it, but rounded down.
    var percentUsed: Int { Int(100 * Double(used) / max(Double(used) + Double(free), 1)) }
}

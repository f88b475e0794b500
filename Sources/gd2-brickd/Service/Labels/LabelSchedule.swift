import GlusterModel

/// Chooses the labels that the timer checks. The current labels of stopped volumes take turns,
/// because a node may have thousands.
struct LabelSchedule: Sendable {
    /// The bricks whose label was current at the last check.
    var current: Set<BrickID> = []
    private var pass: UInt64 = 0

    /// Starts the next pass, and returns the bricks that it skips.
    mutating func skipped(among stopped: [BrickID]) -> Set<BrickID> {
        current.formIntersection(stopped)
        pass &+= 1
        let turns = UInt64(max(stopped.count - 1, 0) / LabelLimits.checksPerPass + 1)
        let turn: UInt64 = pass % turns
        return current.filter { (id: BrickID) -> Bool in id.low % turns != turn }
    }
}

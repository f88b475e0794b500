import CLIClient
import RESTAPI

extension WaitCondition {
    /// All bricks are online, no heals are pending, and no full heal is unfinished.
    static let healed = WaitCondition(.volume, "healed") { client, name in
        let bricks = try await client.get(API.selfHealInfoSummary(name))
        return bricks.first { !$0.isConnected || $0.totalEntries != 0 }.map {
            let task = $0.isUnchecked == true ? "to check" : "to heal"
            return "\($0.shownName): \($0.isConnected ? "\($0.entriesText) \(task)" : $0.status)"
        }
            ?? bricks.first { $0.isUnfilled == true }.map {
                "new brick \($0.shownName) has not healed yet"
            }
            ?? bricks.fullHealNote
    }
}

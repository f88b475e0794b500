import CLIClient
import RESTAPI

extension WaitCondition {
    /// All bricks are online, no heals are pending, and no full heal is unfinished.
    static let healed = WaitCondition(.volume, "healed") { client, name in
        let bricks = try await client.get(API.selfHealInfoSummary(name))
        return bricks.first { !$0.isConnected || $0.totalEntries != 0 }.map {
            "\($0.shownName): \($0.isConnected ? "\($0.entriesText) to heal" : $0.status)"
        }
            ?? bricks.first { $0.isUnfilled == true }.map {
                "new brick \($0.shownName) has not healed yet"
            }
            ?? bricks.fullHealNote
    }
}

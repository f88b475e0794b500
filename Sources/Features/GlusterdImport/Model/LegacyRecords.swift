/// A volume's snapshots and geo-replication sessions, as stored by one node's glusterd.
package struct LegacyRecords: Sendable, Codable {
    package struct Snapshot: Sendable, Codable {
        package var name: String
        package var info: [String: String]
        package var volume: LegacyVolume

        package init(name: String, info: [String: String], volume: LegacyVolume) {
            (self.name, self.info, self.volume) = (name, info, volume)
        }
    }

    package var info: [String: String]
    package var options: [String: String]
    package var snapshots: [Snapshot] = []
    package var sessions: [LegacySession] = []

    package init(info: [String: String], options: [String: String]) {
        (self.info, self.options) = (info, options)
    }
}

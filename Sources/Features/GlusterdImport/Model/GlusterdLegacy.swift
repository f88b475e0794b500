package import GlusterModel

/// What glusterd had for an imported volume besides bricks and options.
package struct GlusterdLegacy: Sendable {
    package var snapshots: [LegacySnapshot] = []
    package var sessions: [LegacySession] = []
    /// The volume's file `info`, and the cluster's file `options`.
    package var info: [String: String] = [:]
    package var clusterOptions: [String: String] = [:]

    package init() {}
}

package struct LegacySnapshot: Sendable {
    package var name: String
    /// Its file `info`.
    package var info: [String: String]
    /// Its bricks are where glusterd mounted them: `FOLDER/brickN/REST`.
    package var volume: Volume
    /// `/dev/GROUP/VOLUME`, by the index of the brick.
    package var devices: [Int: String]

    package init(name: String, info: [String: String], volume: Volume, devices: [Int: String]) {
        self.name = name
        self.info = info
        self.volume = volume
        self.devices = devices
    }
}

/// A session of geo-replication.
package struct LegacySession: Hashable, Sendable, Codable {
    /// `[USER@]HOST::VOLUME`
    package var remote: String
    package var remoteID: String
    /// `Started`
    package var state: String
    /// Of gsyncd.
    package var options: [String: String]
    /// The SSH key of one node.
    package var secretKey: String
    package var publicKey: String

    package init(
        remote: String, remoteID: String, state: String, options: [String: String],
        secretKey: String, publicKey: String
    ) {
        self.remote = remote
        self.remoteID = remoteID
        self.state = state
        self.options = options
        self.secretKey = secretKey
        self.publicKey = publicKey
    }
}

package import GlusterModel

/// glusterd's state for an imported volume, other than its bricks and options.
package struct GlusterdLegacy: Sendable {
    package var snapshots: [LegacySnapshot] = []
    package var sessions: [LegacySession] = []
    /// The contents of the volume's `info` file and the cluster's `options` file.
    package var info: [String: String] = [:]
    package var clusterOptions: [String: String] = [:]

    package init() {}
}

package struct LegacySnapshot: Sendable {
    package var name: String
    /// The contents of the snapshot's `info` file.
    package var info: [String: String]
    /// The brick paths are glusterd's mount points: `DIRECTORY/brickN/REST`.
    package var volume: Volume
    /// `/dev/GROUP/VOLUME`, keyed by brick index.
    package var devices: [Int: String]

    package init(name: String, info: [String: String], volume: Volume, devices: [Int: String]) {
        self.name = name
        self.info = info
        self.volume = volume
        self.devices = devices
    }
}

/// A geo-replication session.
package struct LegacySession: Hashable, Sendable, Codable {
    /// `[USER@]HOST::VOLUME`
    package var remote: String
    package var remoteID: String
    /// For example, `Started`.
    package var state: String
    /// gsyncd options.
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

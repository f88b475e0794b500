public import GlusterModel

/// What glusterd had for an imported volume besides bricks and options.
public struct GlusterdLegacy: Sendable {
    public var snapshots: [LegacySnapshot] = []
    public var sessions: [LegacySession] = []
    /// The volume's file `info`, and the cluster's file `options`.
    public var info: [String: String] = [:]
    public var clusterOptions: [String: String] = [:]

    public init() {}
}

public struct LegacySnapshot: Sendable {
    public var name: String
    /// Its file `info`.
    public var info: [String: String]
    /// Its bricks are where glusterd mounted them: `FOLDER/brickN/REST`.
    public var volume: Volume
    /// `/dev/GROUP/VOLUME`, by the index of the brick.
    public var devices: [Int: String]

    public init(name: String, info: [String: String], volume: Volume, devices: [Int: String]) {
        self.name = name
        self.info = info
        self.volume = volume
        self.devices = devices
    }
}

/// A session of geo-replication.
public struct LegacySession: Hashable, Sendable, Codable {
    /// `[USER@]HOST::VOLUME`
    public var remote: String
    public var remoteID: String
    /// `Started`
    public var state: String
    /// Of gsyncd.
    public var options: [String: String]
    /// The SSH key of one node.
    public var secretKey: String
    public var publicKey: String

    public init(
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

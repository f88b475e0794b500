/// A node of the cluster.
///
/// Follows GlusterD2, whose fields end with `metadata`.
public struct PeerInfo: Hashable, Sendable, Codable {
    /// ID of the peer. It never changes.
    public var id: String
    /// Name of the peer.
    public var name: String
    /// Addresses at which other nodes reach the peer, as `HOST:PORT`, preferred address first.
    public var peerAddresses: [String]
    /// Addresses at which clients reach the peer, as `HOST:PORT`.
    public var clientAddresses: [String]
    /// True if the peer responded to the last probe or, without a probe, holds its lease.
    public var online: Bool
    /// Always absent. Exists for compatibility with GlusterD2.
    public var pid: Int?
    /// User-defined keys and values. Keys that begin with `_` are reserved.
    public var metadata: [String: String]
    /// Role in the store: `voter`, `learner` or `client`. Absent if unknown.
    public var role: String?
    /// True if the peer responded to the responding node's last probe. Absent if unknown.
    public var reachable: Bool?
    /// True if the peer is reachable but responds slowly. Absent otherwise.
    public var slow: Bool?
    /// The peer's clock minus the responding node's clock, in milliseconds. Absent if unknown.
    public var clockSkewMs: Int64?
    /// Seconds since the peer last responded to a probe. Absent if unknown.
    public var heardSecondsAgo: Int64?
    /// Why the peer is unreachable.
    public var message: String?
    /// Version of the peer's gd2-store. Absent if unknown.
    public var version: String?
    /// Failure zone of the peer. Defaults to the peer's ID.
    public var zone: String?
    /// True for the responding node. Absent otherwise.
    public var isSelf: Bool?
    /// Bricks that the peer will clean up when it is back. Absent if there are none.
    public var leftToClean: [LeftToCleanInfo]?
    /// Changes that the peer was fenced for and has not seen yet. Absent if there are none.
    public var fences: [FenceInfo]?
    /// True if the peer is in maintenance, which keeps its bricks stopped. Absent otherwise.
    public var maintenance: Bool?
    /// The peer's address in each network, by network name. Absent if the cluster has no networks.
    public var networks: [String: String]?

    public init(
        id: String, name: String, peerAddresses: [String], clientAddresses: [String], online: Bool,
        metadata: [String: String]
    ) {
        self.id = id
        self.name = name
        self.peerAddresses = peerAddresses
        self.clientAddresses = clientAddresses
        self.online = online
        self.metadata = metadata
    }

    enum CodingKeys: String, CodingKey {
        case id, name, online, pid, metadata, role, reachable, message, version, zone, fences
        case maintenance, networks, slow
        case peerAddresses = "peer-addresses"
        case clientAddresses = "client-addresses"
        case clockSkewMs = "clock-skew-ms"
        case heardSecondsAgo = "heard-seconds-ago"
        case isSelf = "self"
        case leftToClean = "left-to-clean"
    }
}

/// Bricks from which a node must still remove the volume ID, because the node was down when their
/// volume was deleted or its creation was rolled back.
public struct LeftToCleanInfo: Hashable, Sendable, Codable {
    /// Name of the volume.
    public var volume: String
    /// ID of the volume.
    public var volumeID: String
    /// ID of the job that left the bricks behind.
    public var job: String
    /// Paths of the bricks.
    public var bricks: [String]
    /// When the cleanup became pending (RFC 3339, UTC). Absent if unknown.
    public var since: String?

    public init(volume: String, volumeID: String, job: String, bricks: [String], since: String?) {
        self.volume = volume
        self.volumeID = volumeID
        self.job = job
        self.bricks = bricks
        self.since = since
    }

    enum CodingKeys: String, CodingKey {
        case volume, job, bricks, since
        case volumeID = "volume-id"
    }
}

/// The metadata key that holds a peer's zone, as in GlusterD2.
public let zoneMetadataKey = "_zone"

/// A request to add a node to the cluster.
///
/// Follows GlusterD2, which has no `code` and keeps only the first address.
public struct PeerAddReq: Hashable, Sendable, Codable {
    /// Addresses of the node as `HOST` or `HOST:PORT`, preferred address first. Must not be empty.
    public var addresses: [String]?
    /// Failure zone of the node. Defaults to its peer ID.
    public var zone: String?
    /// User-defined keys and values, up to 4 KiB in total. Keys must not begin with `_`.
    public var metadata: [String: String]?
    /// The pairing code that `glustercli peer pair` printed on the node.
    public var code: String?

    public init(addresses: [String]) { self.addresses = addresses }
}

/// A request to change a peer. Absent fields keep their values.
///
/// Follows GlusterD2, which has no `name`, `addresses` or `remove-metadata`.
public struct PeerEditReq: Hashable, Sendable, Codable {
    /// New failure zone.
    public var zone: String?
    /// Metadata to add or overwrite. Keys must not begin with `_`.
    public var metadata: [String: String]?
    /// New name.
    public var name: String?
    /// Addresses that replace the whole list, preferred address first.
    public var addresses: [String]?
    /// Metadata keys to remove.
    public var removeMetadata: [String]?

    public init() {}

    enum CodingKeys: String, CodingKey {
        case zone, metadata, name, addresses
        case removeMetadata = "remove-metadata"
    }
}

/// A join token, without its secret.
public struct TokenInfo: Hashable, Sendable, Codable {
    /// ID of the token, used to revoke it.
    public var id: String
    /// Creation time (Unix time, in seconds).
    public var created: Int64
    /// Expiry time (Unix time, in seconds).
    public var expires: Int64
    /// Number of nodes that can still join with the token.
    public var usesLeft: Int

    public init(id: String, created: Int64, expires: Int64, usesLeft: Int) {
        self.id = id
        self.created = created
        self.expires = expires
        self.usesLeft = usesLeft
    }

    enum CodingKeys: String, CodingKey {
        case id, created, expires
        case usesLeft = "uses-left"
    }
}

/// A request to create a join token.
public struct TokenCreateReq: Hashable, Sendable, Codable {
    /// Lifetime of the token in seconds, up to 30 days. Defaults to 3600.
    public var validSeconds: Int?
    /// Number of nodes that can join with the token, from 1 (default) to 1000.
    public var uses: Int?

    public init(validSeconds: Int? = nil, uses: Int? = nil) {
        self.validSeconds = validSeconds
        self.uses = uses
    }

    enum CodingKeys: String, CodingKey {
        case uses
        case validSeconds = "valid-seconds"
    }
}

/// A new join token, with its secret.
public struct TokenCreated: Hashable, Sendable, Codable {
    /// The token's ID and limits.
    public var info: TokenInfo
    /// The secret with which a node joins. It cannot be retrieved again.
    public var token: String
    /// The complete command to run on the new node.
    public var command: String

    public init(info: TokenInfo, token: String) {
        self.info = info
        self.token = token
        command = "glustercli peer join \(token)"
    }
}

/// A request for a pairing code, sent to the node that is to be added.
public struct PairReq: Hashable, Sendable, Codable {
    /// Lifetime of the code in seconds, up to 30 days. Defaults to 3600.
    public var validSeconds: Int?

    public init(validSeconds: Int? = nil) { self.validSeconds = validSeconds }

    enum CodingKeys: String, CodingKey { case validSeconds = "valid-seconds" }
}

/// A pairing code with which a cluster can add the responding node.
public struct PairInfo: Hashable, Sendable, Codable {
    /// The pairing code.
    public var code: String
    /// Expiry time (Unix time, in seconds).
    public var expires: Int64
    /// The complete command to run on a node of the cluster.
    public var command: String

    public init(code: String, expires: Int64, host: String) {
        self.code = code
        self.expires = expires
        command = "glustercli peer add \(host) --code \(code)"
    }
}

/// The result of an operation on the store.
public struct OutcomeInfo: Hashable, Sendable, Codable {
    /// Human-readable description of the result.
    public var message: String

    public init(message: String) { self.message = message }
}

/// The certificates that an HTTPS client needs to verify the cluster's nodes.
public struct HTTPSTrustInfo: Hashable, Sendable, Codable {
    /// The HTTPS CA, followed by any self-signed certificates that upgraded nodes still use.
    public var pem: String
    /// The SHA-256 fingerprint of the CA, in hexadecimal.
    public var fingerprint: String
    /// When the CA expires, in seconds since 1970.
    public var expires: Int64
    /// The nodes that use their own certificate (`tls-certificate`) instead.
    public var uncovered: [String]

    public init(pem: String, fingerprint: String, expires: Int64, uncovered: [String]) {
        self.pem = pem
        self.fingerprint = fingerprint
        self.expires = expires
        self.uncovered = uncovered
    }
}

/// The certificate authorities (CAs) that sign the certificates of the cluster's nodes.
public struct AuthoritiesInfo: Hashable, Sendable, Codable {
    /// The CAs that the responding node trusts. During a rotation, each use has two.
    public var authorities: [AuthorityInfo]
    /// The current or most recent CA rotation. Absent if there has been none.
    public var exchange: CARotationInfo?
    /// Removed peers that hold keys of CAs that are still trusted. Absent if there are none.
    public var removed: [RemovedHolderInfo]?

    public init(
        authorities: [AuthorityInfo], exchange: CARotationInfo? = nil,
        removed: [RemovedHolderInfo]? = nil
    ) {
        self.authorities = authorities
        self.exchange = exchange
        self.removed = removed
    }
}

/// A certificate authority (CA) of the cluster.
public struct AuthorityInfo: Hashable, Sendable, Codable {
    /// `nodes` for TCP 24008, or `members` for etcd's TCP 2380.
    public var use: String
    /// SHA-256 of the CA's certificate, in hexadecimal.
    public var fingerprint: String
    /// Expiry time (Unix time, in seconds).
    public var expires: Int64
    /// True if this CA signed the responding node's certificate.
    public var signs: Bool

    public init(use: String, fingerprint: String, expires: Int64, signs: Bool) {
        self.use = use
        self.fingerprint = fingerprint
        self.expires = expires
        self.signs = signs
    }
}

/// The progress of a rotation of the cluster's CAs.
public struct CARotationInfo: Hashable, Sendable, Codable {
    /// `asked`, `trusting`, `issuing`, `retiring` or `done`.
    public var phase: String
    /// Start time (Unix time, in seconds).
    public var began: Int64
    /// End time (Unix time, in seconds). Absent while the rotation is running.
    public var ended: Int64?
    /// Peers that must finish the current phase before the next phase can begin.
    public var lacking: [AuthorityLackInfo]

    public init(phase: String, began: Int64, ended: Int64?, lacking: [AuthorityLackInfo]) {
        self.phase = phase
        self.began = began
        self.ended = ended
        self.lacking = lacking
    }

    public var isRunning: Bool { phase != "done" }
}

/// A peer that a CA rotation is waiting for.
public struct AuthorityLackInfo: Hashable, Sendable, Codable {
    /// ID of the peer.
    public var peerID: String
    /// Name of the peer.
    public var name: String
    /// What is still missing on the peer, and any action that is required.
    public var message: String

    public init(peerID: String, name: String, message: String) {
        self.peerID = peerID
        self.name = name
        self.message = message
    }

    enum CodingKeys: String, CodingKey {
        case name, message
        case peerID = "peer-id"
    }
}

/// A removed peer that held the keys of the cluster's CAs, which must therefore be rotated.
public struct RemovedHolderInfo: Hashable, Sendable, Codable {
    /// ID of the removed peer.
    public var peerID: String
    /// Name of the removed peer.
    public var name: String
    /// Time of the removal (Unix time, in seconds).
    public var removed: Int64
    /// What must happen before the peer's keys are no longer trusted.
    public var message: String

    public init(peerID: String, name: String, removed: Int64, message: String) {
        self.peerID = peerID
        self.name = name
        self.removed = removed
        self.message = message
    }

    enum CodingKeys: String, CodingKey {
        case name, removed, message
        case peerID = "peer-id"
    }
}

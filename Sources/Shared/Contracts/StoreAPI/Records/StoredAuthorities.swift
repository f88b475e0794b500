public import GlusterModel
public import Membership

/// `cluster/authorities`: the current or last CA rotation. Holds certificates only, no keys.
public struct StoredCARotation: Hashable, Sendable, Codable {
    /// Certificates in PEM.
    public struct Authorities: Hashable, Sendable, Codable {
        /// For TCP 24008.
        public var node: [String]
        /// For etcd's members.
        public var member: [String]

        public init(node: [String], member: [String]) {
            self.node = node
            self.member = member
        }
    }

    public var schema = 1
    public var phase: RotationPhase
    /// Seconds since 1970.
    public var began: Int64
    public var ended: Int64?
    /// The CAs that were trusted before the rotation.
    public var old: Authorities
    /// The new CAs, one of each kind.
    public var new: Authorities

    public init(phase: RotationPhase, began: Int64, old: Authorities, new: Authorities) {
        self.phase = phase
        self.began = began
        self.old = old
        self.new = new
    }
}

/// `cluster/member-turn`: the only member that may restart now, regardless of which is the leader.
/// The turn passes on by compare-and-set once this member serves with the certificates that the
/// phase requires.
public struct StoredMemberTurn: Hashable, Sendable, Codable {
    public var schema = 1
    public var peer: PeerID

    public init(peer: PeerID) { self.peer = peer }
}

/// `cluster/authority-wish`.
public struct StoredRotationRequest: Hashable, Sendable, Codable {
    public var schema = 1
    /// Seconds since 1970.
    public var requestedAt: Int64

    private enum CodingKeys: String, CodingKey {
        case schema
        case requestedAt = "asked"
    }

    public init(requestedAt: Int64) { self.requestedAt = requestedAt }
}

/// `cluster/key-holders/<peer>`: the fingerprints of the CAs whose keys a node has received.
public struct StoredKeyHolder: Hashable, Sendable, Codable {
    public var schema = 1
    public var epoch: Epoch
    public var authorities: [String]

    public init(_ holder: KeyHolder) {
        epoch = holder.epoch
        authorities = holder.authorities.sorted()
    }

    public var holder: KeyHolder { KeyHolder(epoch: epoch, authorities: Set(authorities)) }
}

/// `cluster/removed-holders/<peer>`.
public struct StoredRemovedHolder: Hashable, Sendable, Codable {
    public var schema = 1
    public var name: String
    /// Seconds since 1970.
    public var removed: Int64
    public var authorities: [String]

    public init(name: String, removed: Int64, authorities: Set<String>) {
        self.name = name
        self.removed = removed
        self.authorities = authorities.sorted()
    }
}

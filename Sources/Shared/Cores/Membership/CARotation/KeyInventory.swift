public import GlusterModel

/// The CAs that a TLS endpoint trusts and is signed by, as fingerprints.
public struct Holding: Hashable, Sendable {
    public var trusted: Set<String>
    /// The CA that signed the endpoint's certificate; empty if that is not a trusted CA.
    public var shown: String

    public init(trusted: Set<String>, shown: String) {
        self.trusted = trusted
        self.shown = shown
    }
}

/// The CAs and CA keys that a node reports having.
public struct KeyInventory: Hashable, Sendable {
    /// On TCP 24008.
    public var node: Holding
    /// For the running etcd, on TCP 2380; nil if the node runs none.
    public var member: Holding?
    /// The CAs that the node can sign with now, and those it will sign with next. Members only.
    public var keys: Set<String>
    public var nextKeys: Set<String>

    public init(
        node: Holding, member: Holding? = nil, keys: Set<String> = [], nextKeys: Set<String> = []
    ) {
        self.node = node
        self.member = member
        self.keys = keys
        self.nextKeys = nextKeys
    }
}

/// A node as seen by the node that coordinates the rotation.
public struct RotationPeer: Hashable, Sendable {
    public enum Role: Hashable, Sendable {
        /// Not an etcd member.
        case client
        case learner(isHealthy: Bool)
        case voter(isHealthy: Bool, isLeader: Bool)
    }

    public var peer: PeerID
    public var name: String
    public var isReachable: Bool
    public var role: Role
    /// Nil if the node has not reported them.
    public var inventory: KeyInventory?

    public init(
        peer: PeerID, name: String, isReachable: Bool = true, role: Role, inventory: KeyInventory?
    ) {
        self.peer = peer
        self.name = name
        self.isReachable = isReachable
        self.role = role
        self.inventory = inventory
    }

    var isMember: Bool { role != .client }

    var isHealthy: Bool {
        switch role {
        case .client: true
        case .learner(let isHealthy), .voter(let isHealthy, _): isHealthy && isReachable
        }
    }

    var isVoter: Bool {
        if case .voter = role { return true }
        return false
    }

    var isLeader: Bool { role == .voter(isHealthy: true, isLeader: true) }
}

/// A floating address, and the nodes that can hold it.
public struct GatewayInfo: Hashable, Sendable, Codable {
    /// Name of the gateway.
    public var name: String
    /// The address and its prefix length, such as `192.168.7.50/24`.
    public var address: String
    /// Name of the node that holds the address. Absent if no reachable node does.
    public var active: String?
    /// The nodes, in order of preference.
    public var nodes: [GatewayNodeInfo]
    /// Names of the gateway's exports.
    public var exports: [String]
    /// Names of the exports that are paused because their volumes are stopped. Absent if none is.
    public var paused: [String]?

    public init(name: String, address: String, nodes: [GatewayNodeInfo], exports: [String]) {
        self.name = name
        self.address = address
        self.nodes = nodes
        self.exports = exports
    }
}

/// One node of a gateway.
public struct GatewayNodeInfo: Hashable, Sendable, Codable {
    /// State of a gateway on a node. Only a `standby` node can take over. An `outdated` node has
    /// missed a change, and the state is `unknown` if the node's gd2-brickd is unreachable.
    public enum State: String, Sendable, Codable, CaseIterable {
        case active, standby, unready, outdated, maintenance, stopped, unknown
    }

    /// Name of the node.
    public var name: String
    /// State of the gateway on the node.
    public var state: State
    /// Why the node cannot take over, or what is failing on it.
    public var problem: String?

    public init(name: String, state: State) {
        self.name = name
        self.state = state
    }
}

/// A request to create a gateway.
public struct GatewayCreateReq: Hashable, Sendable, Codable {
    /// Name of the gateway: up to 32 letters, digits, `-` and `_`.
    public var name: String
    /// An unused address with its prefix length. Each node needs its own address in that subnet.
    public var address: String
    /// IDs, names or addresses of 1 to 8 nodes.
    public var nodes: [String]

    public init(name: String, address: String, nodes: [String]) {
        self.name = name
        self.address = address
        self.nodes = nodes
    }
}

/// A request to change a gateway.
public struct GatewayEditReq: Hashable, Sendable, Codable {
    /// IDs, names or addresses of all its nodes, in order of preference.
    public var nodes: [String]

    public init(nodes: [String]) {
        self.nodes = nodes
    }
}

/// A request to move a gateway's address.
public struct GatewayMoveReq: Hashable, Sendable, Codable {
    /// ID, name or address of a standby node.
    public var node: String

    public init(node: String) {
        self.node = node
    }
}

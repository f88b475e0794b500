/// `GET /v1/rollout`: the last roll-out of GlusterFS.
public struct RolloutInfo: Hashable, Sendable, Codable {
    public enum State: String, Sendable, Codable, CaseIterable {
        /// There never was one.
        case none
        case running, paused, failed, stopped, done
    }

    /// How far a node is.
    public enum Phase: String, Sendable, Codable, CaseIterable {
        case waiting, stopping, upgrading, starting, done
    }

    public struct Node: Hashable, Sendable, Codable {
        public var name: String
        public var phase: Phase
        /// What its GlusterFS reported when it was done.
        public var version: String?

        public init(name: String, phase: Phase, version: String?) {
            self.name = name
            self.phase = phase
            self.version = version
        }
    }

    public var state: State
    /// Why it waits, or has failed.
    public var obstacle: String?
    /// In the order of their turns.
    public var nodes: [Node]

    public init(state: State, obstacle: String?, nodes: [Node]) {
        self.state = state
        self.obstacle = obstacle
        self.nodes = nodes
    }
}

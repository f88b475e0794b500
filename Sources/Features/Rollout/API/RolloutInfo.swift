/// The current or most recent rolling upgrade of GlusterFS.
public struct RolloutInfo: Hashable, Sendable, Codable {
    /// State of a rollout. `none` means that no rollout has ever been started.
    public enum State: String, Sendable, Codable, CaseIterable {
        case none
        case running, paused, failed, stopped, done
    }

    /// The progress of one node in a rollout.
    public enum Phase: String, Sendable, Codable, CaseIterable {
        case waiting, stopping, upgrading, starting, done
    }

    /// One node in a rollout.
    public struct Node: Hashable, Sendable, Codable {
        /// Name of the node.
        public var name: String
        /// Progress of the node.
        public var phase: Phase
        /// The GlusterFS version that the node reported after its upgrade. Absent until then.
        public var version: String?

        public init(name: String, phase: Phase, version: String?) {
            self.name = name
            self.phase = phase
            self.version = version
        }
    }

    /// State of the rollout.
    public var state: State
    /// What the rollout is waiting for, or why it failed.
    public var obstacle: String?
    /// The nodes, in the order in which they are upgraded.
    public var nodes: [Node]

    public init(state: State, obstacle: String?, nodes: [Node]) {
        self.state = state
        self.obstacle = obstacle
        self.nodes = nodes
    }
}

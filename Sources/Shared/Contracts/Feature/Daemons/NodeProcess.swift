public import GlusterModel

/// A GlusterFS process of this node, seen from outside.
public struct NodeProcess: Hashable, Sendable {
    public enum Role: Hashable, Sendable {
        case brick(BrickPath)
        /// The daemon's kind: `shd`.
        case daemon(String)
    }

    public var role: Role
    public var pid: Int32
    public var age: Duration
    /// How many times each thread has blocked, grouped by thread name.
    public var waits: [String: [Int]]

    public init(role: Role, pid: Int32, age: Duration, waits: [String: [Int]]) {
        self.role = role
        self.pid = pid
        self.age = age
        self.waits = waits
    }
}

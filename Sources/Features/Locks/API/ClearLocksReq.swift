/// A request to clear locks on a file or directory.
public struct ClearLocksReq: Hashable, Sendable, Codable {
    /// Which locks to clear: those that are waiting (`blocked`), held (`granted`) or both (`all`).
    public enum Kind: String, Sendable, Codable, CaseIterable { case blocked, granted, all }
    /// Type of a lock. `inode` and `entry` locks are internal to GlusterFS.
    public enum LockType: String, Sendable, Codable, CaseIterable { case inode, entry, posix }

    /// Path from the root of the volume.
    public var path: String
    /// Whether to clear blocked locks, granted locks or both.
    public var kind: Kind
    /// Type of the locks to clear.
    public var type: LockType
    /// A range `WHENCE,START-LENGTH`, or for `entry` locks a file name. If absent, all match.
    public var only: String?

    public init(path: String, kind: Kind, type: LockType, only: String? = nil) {
        self.path = path
        self.kind = kind
        self.type = type
        self.only = only
    }
}

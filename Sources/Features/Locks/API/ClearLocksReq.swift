/// `POST /v1/volumes/{volume}/clear-locks`. Not in GD2.
public struct ClearLocksReq: Hashable, Sendable, Codable {
    public enum Kind: String, Sendable, Codable, CaseIterable { case blocked, granted, all }
    public enum LockType: String, Sendable, Codable, CaseIterable { case inode, entry, posix }

    /// From the volume's root.
    public var path: String
    public var kind: Kind
    public var type: LockType
    /// `WHENCE,START-LENGTH`, or for `entry` a name in the directory. Absent: all.
    public var only: String?

    public init(path: String, kind: Kind, type: LockType, only: String? = nil) {
        self.path = path
        self.kind = kind
        self.type = type
        self.only = only
    }
}

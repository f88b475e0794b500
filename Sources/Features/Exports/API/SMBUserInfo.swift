/// A user of SMB shares.
public struct SMBUserInfo: Hashable, Sendable, Codable {
    /// The login name.
    public var name: String
    /// The owner of the user's files.
    public var uid: Int
    /// The user's group.
    public var gid: Int
    /// IDs of the user's supplementary groups. Absent if there are none.
    public var groups: [Int]?

    public init(name: String, uid: Int, gid: Int) {
        self.name = name
        self.uid = uid
        self.gid = gid
    }
}

/// A request to create an SMB user.
public struct SMBUserCreateReq: Hashable, Sendable, Codable {
    /// The login name: up to 32 letters, digits, `-`, `_` and `.`. Case is ignored.
    public var name: String
    /// The password. Only its NT hash is stored.
    public var password: String
    /// The owner of the user's files. The default is a new ID above 200000.
    public var uid: Int?
    /// The user's group. Default 200000.
    public var gid: Int?

    public init(name: String, password: String) {
        self.name = name
        self.password = password
    }
}

/// A request to replace an SMB user's supplementary groups.
public struct SMBGroupsReq: Hashable, Sendable, Codable {
    /// Up to 64 numeric group IDs. An empty list leaves only the user's primary group.
    public var groups: [Int]

    public init(groups: [Int]) {
        self.groups = groups
    }
}

/// A request to change an SMB user's password.
public struct SMBPasswordReq: Hashable, Sendable, Codable {
    /// The new password.
    public var password: String

    public init(password: String) {
        self.password = password
    }
}

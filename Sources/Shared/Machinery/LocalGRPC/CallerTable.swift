import Glibc

/// Maps Unix users to program names. Each service defines its permissions in terms of these names.
public struct CallerTable: Hashable, Sendable {
    /// The name for root, and for any user that the configuration maps to it.
    public static let admin = "admin"

    private var programs: [UInt32: Set<String>]

    public init(programs: [UInt32: Set<String>]) { self.programs = programs }

    /// `names` maps a user name or UID to a program. Users that do not exist are ignored. Root is
    /// `admin` and `gd2-brickd`. If this process runs as root or as an unmapped user, that user
    /// gets the permissions of every program, so that all daemons can be run manually as one user.
    public init(names: [String: String], self uid: UInt32) {
        var table: [UInt32: Set<String>] = [0: [Self.admin, "gd2-brickd"]]
        for (user, program) in names {
            if let id = Self.uid(of: user) { table[id, default: []].insert(program) }
        }
        if table[uid] == nil || uid == 0 {
            table[uid, default: []].formUnion(Self.suite)
        }
        programs = table
    }

    public func programs(of credentials: PeerCredentials) -> Set<String> {
        programs[credentials.uid] ?? []
    }

    /// The shipped sysusers.d file names each user after its program.
    public static let shipped: [String: String] = [
        "gd2-store": "gd2-store", "gd2-rest": "gd2-rest", "gd2-pmap": "gd2-pmap",
    ]
    private static let suite: Set<String> = [
        admin, "gd2-store", "gd2-rest", "gd2-pmap", "gd2-brickd",
    ]

    private static func uid(of user: String) -> UInt32? {
        if let number = UInt32(user) { return number }
        return getpwnam(user).map { $0.pointee.pw_uid }
    }
}

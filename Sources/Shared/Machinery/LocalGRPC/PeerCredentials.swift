public import GRPCCore

/// The process at the other end of a Unix socket, as of connect(2) (`SO_PEERCRED`).
public struct PeerCredentials: Hashable, Sendable, CustomStringConvertible {
    public var pid: Int32
    public var uid: UInt32
    public var gid: UInt32

    public init(pid: Int32, uid: UInt32, gid: UInt32) {
        self.pid = pid
        self.uid = uid
        self.gid = gid
    }

    public var description: String { "pid \(pid), uid \(uid)" }

    /// Parses `pid,uid,gid`, the header value that carries the credentials within the server.
    init?(header: String) {
        let parts = header.split(separator: ",")
        guard parts.count == 3, let pid = Int32(parts[0]), let uid = UInt32(parts[1]),
            let gid = UInt32(parts[2])
        else { return nil }
        self.init(pid: pid, uid: uid, gid: gid)
    }

    var header: String { "\(pid),\(uid),\(gid)" }
}

/// The value of `context.transportSpecific` for a service of ``LocalServer``.
public struct LocalCaller: ServerContext.TransportSpecific {
    public var credentials: PeerCredentials
    /// The programs that the caller table maps this user to.
    public var programs: Set<String>
    /// The build that the caller reported, if any. It is not verified.
    public var build: String?

    public init(credentials: PeerCredentials, programs: Set<String>, build: String? = nil) {
        self.credentials = credentials
        self.programs = programs
        self.build = build
    }
}

extension ServerContext {
    /// The caller of a ``LocalServer`` call. For other transports, a caller with no permissions.
    public var localCaller: LocalCaller {
        transportSpecific as? LocalCaller
            ?? LocalCaller(
                credentials: PeerCredentials(pid: 0, uid: .max, gid: .max), programs: [])
    }
}

import CLinux
import Glibc

/// A mount of a volume that is visible only to this thread and its children. The mount and the
/// client never outlive the thread.
struct PrivateMount {
    var volfileID: String
    var clientPID: Int
    /// The mount point, which is created and then removed.
    var directory: String
    var logFile: String
    var glusterfs: String
    /// The path of gd2-pmap's socket.
    var socket: String
    /// Additional arguments for the client.
    var options: [String] = []
    /// A host to use instead of the socket.
    var server: String?

    enum Failure: Error, CustomStringConvertible {
        case call(String, errno: Int32)
        case clientEnded
        case notMounted

        var description: String {
            switch self {
            case .call(let name, let code): "\(name): \(String(cString: strerror(code)))"
            case .clientEnded: "the volume could not be mounted"
            case .notMounted: "timed out mounting the volume"
            }
        }
    }

    func use<Value>(_ body: () throws -> Value) throws -> Value {
        guard gd2_own_mounts() == 0 else { throw Failure.call("unshare", errno: errno) }
        guard mkdir(directory, 0o700) == 0 || errno == EEXIST else {
            throw Failure.call("mkdir", errno: errno)
        }
        let client = try mount()
        defer {
            umount2(directory, Int32(MNT_DETACH))
            Self.end(client)
            rmdir(directory)
        }
        try wait(for: client)
        return try body()
    }

    private func mount() throws(Failure) -> pid_t {
        let source =
            server.map { ["-s", $0] } ?? ["-s", socket, "--volfile-server-transport=unix"]
        let argv =
            [glusterfs, "-N"] + source + [
                "--volfile-id", volfileID, "--client-pid=\(clientPID)", "-l", logFile,
            ] + options + [directory]
        var arguments: [UnsafeMutablePointer<CChar>?] = argv.map { strdup($0) }
        arguments.append(nil)
        defer { for word in arguments { free(word) } }
        let pid = gd2_spawn_dying(glusterfs, arguments)
        guard pid > 0 else { throw .call("fork", errno: errno) }
        return pid
    }

    private func wait(for client: pid_t) throws(Failure) {
        for _ in 0..<Limits.mountPolls {
            var status = statfs()
            if statfs(directory, &status) == 0, status.f_type == Self.fuseType { return }
            guard waitpid(client, nil, WNOHANG) == 0 else { throw .clientEnded }
            usleep(Limits.mountPollUs)
        }
        throw .notMounted
    }

    /// FUSE_SUPER_MAGIC of statfs(2).
    private static let fuseType = 0x6573_5546

    private static func end(_ client: pid_t) {
        kill(client, SIGTERM)
        for _ in 0..<Limits.clientEndPolls {
            if waitpid(client, nil, WNOHANG) != 0 { return }
            usleep(Limits.mountPollUs)
        }
        kill(client, SIGKILL)
        waitpid(client, nil, 0)
    }
}

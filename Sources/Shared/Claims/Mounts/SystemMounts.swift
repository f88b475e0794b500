import CLinux
import Formats
import Glibc
import HelperProgram
import HostSystem
import NIOCore
import NIOPosix
import Processes

/// The real mounts and clients of this host.
package struct SystemMounts: MountHost {
    /// What a plugin needs to mount volumes, to reach the host from a container, and to copy files
    /// with their owners. Clients inherit these.
    package static let capabilities = [
        "cap_chown", "cap_dac_override", "cap_dac_read_search", "cap_fowner", "cap_fsetid",
        "cap_kill", "cap_mknod", "cap_net_bind_service", "cap_setfcap", "cap_sys_admin",
        "cap_sys_chroot", "cap_sys_ptrace", "cap_sys_resource",
    ]

    package let attributePrefix = "trusted.gd2."
    private let outlivesPlugin: Bool

    private static let volfilePort = 24_007
    /// FUSE_SUPER_MAGIC of statfs(2).
    private static let fuseType = 0x6573_5546
    private static let flagBits = [
        "ro": MS_RDONLY, "noexec": MS_NOEXEC, "nosuid": MS_NOSUID, "nodev": MS_NODEV,
        "noatime": MS_NOATIME, "nodiratime": MS_NODIRATIME,
    ]

    package init(outlivesPlugin: Bool) { self.outlivesPlugin = outlivesPlugin }

    /// A client tries its backup servers only if it cannot connect, and takes minutes to abandon
    /// a host that drops packets. A reachable server therefore goes first, and if that server
    /// refuses the mount, the next reachable one is tried.
    package func start(_ client: MountClient) async throws {
        let source = client.source
        var untried = source.servers
        var failures: [StartFailure] = []
        for _ in 0..<Limits.serverTries {
            guard let first = try await Self.firstReachable(untried) else { break }
            untried.removeAll { $0 == first }
            guard let failure = await run(client, first: first) else { return }
            if let pid = try Self.lockHolder(client.pidFile), pid > 0 { kill(pid, SIGKILL) }
            try await BlockingWork.run(on: client.point) { try unmount(client.point) }
            try Task.checkCancellation()
            failures.append(failure)
        }
        throw StartFailure.error(failures, mounting: source)
    }

    package func isRunning(_ client: MountClient) throws -> Bool {
        try Self.lockHolder(client.pidFile) != nil
    }

    package func table() throws -> MountTable {
        let path = "/proc/self/mountinfo"
        guard let table = ProcFile.contents(of: path).flatMap(MountTable.init(parsing:)) else {
            throw ClaimError(.unavailable, "cannot read \(path)")
        }
        return table
    }

    package func open(_ point: String, label: String) throws -> Directory {
        let directory: Directory
        do { directory = try Directory(point, label: label) } catch let error as FileError
            where error.code == ENOTCONN
        {
            throw ClaimError(
                .unavailable,
                "cannot access \(label.hasSuffix(":") ? label : label + ":") the volume is "
                    + "stopped, or its bricks are unreachable; see glustercli volume status")
        }
        var status = statfs()
        try directory.succeeded(fstatfs(directory.descriptor, &status), "statfs")
        guard status.f_type == Self.fuseType else {
            throw ClaimError(.unavailable, "the volume is not mounted at \(point)")
        }
        return directory
    }

    /// A remount does not propagate to the host's namespace, but a new bind mount inherits the
    /// flags of its source (mount_namespaces(7)). The flags are therefore set at `scratch`.
    package func bind(
        _ directory: Directory, at target: String, flags: Set<String>, scratch: String
    )
        throws
    {
        func mount(_ source: String, _ point: String, _ bits: Int) throws {
            guard Glibc.mount(source, point, nil, UInt(bits), nil) == 0 else {
                throw FileError(point, "mount", errno)
            }
        }
        let bits = flags.compactMap { Self.flagBits[$0] }.reduce(0, |)
        guard bits != 0 else { return try mount(directory.path, target, MS_BIND) }
        try prepare(scratch)
        defer { try? unmount(scratch) }
        try mount(directory.path, scratch, MS_BIND)
        try mount("none", scratch, MS_BIND | MS_REMOUNT | bits)
        try mount(scratch, target, MS_BIND)
    }

    package func duplicate(_ point: String, at target: String) throws {
        guard Glibc.mount(point, target, nil, UInt(MS_BIND), nil) == 0 else {
            throw FileError(target, "mount", errno)
        }
    }

    package func canBind(_ point: String, scratch: String) throws -> Bool {
        try prepare(scratch)
        do { try duplicate(point, at: scratch) } catch let error as FileError
            where error.code == ENOENT
        {
            return false
        }
        try unmount(scratch)
        return true
    }

    private func prepare(_ scratch: String) throws {
        guard mkdir(scratch, 0o700) == 0 || errno == EEXIST else {
            throw FileError(scratch, "mkdir", errno)
        }
        // Mounting on top of a leftover would propagate to its peers.
        try unmount(scratch)
    }

    package func unmount(_ point: String) throws {
        let flags = Int32(MNT_DETACH | UMOUNT_NOFOLLOW)
        guard umount2(point, flags) == 0 || errno == EINVAL || errno == ENOENT else {
            throw FileError(point, "umount", errno)
        }
    }

    /// Returns the cause if the client could not mount the volume.
    private func run(_ client: MountClient, first: String) async -> StartFailure? {
        var command = PreloadLibrary.tls.wrapping(ClientCommand.arguments(client, first: first))
        if outlivesPlugin { command = ClientCommand.outliving(command, client, plugin: getpid()) }
        let program = HelperProgram(
            path: "/usr/bin/env", environment: ["PATH": ClientCommand.searchPath],
            time: Limits.clientStartTime, outputBytes: 64 << 10)
        do {
            let outcome = try await program.run(command, errors: .combined)
            if outcome.end == .status(0) { return nil }
            let output = outcome.output.text.nonEmptyLines.last.map(String.init)
            let logged = Self.lastError(in: client.logFile)
            // The client exits with the server's errno (glusterfsd-mgmt.c, `mgmt_getspec_cbk`).
            // The shell that starts the client can exit with ENOENT's value too, but logs nothing.
            return StartFailure(
                cause: output ?? logged ?? "\(outcome.end)",
                isUnknownVolume: outcome.end == .status(2) && logged != nil)
        } catch {
            return StartFailure(cause: "\(error)", isUnknownVolume: false)
        }
    }

    private static func lastError(in logFile: String) -> String? {
        let log = (try? DurableFile.read(logFile, atMost: 1 << 20))?.text
        let line = log?.nonEmptyLines.last { $0.contains("] E [") }
        return line?.split(separator: "] ").last.map(String.init)
    }

    /// A client locks its PID file for as long as it runs (glusterfsd.c,
    /// `glusterfs_pidfile_update`). The PID is 0 if the client is in another PID namespace.
    private static func lockHolder(_ path: String) throws -> pid_t? {
        let file = Glibc.open(path, O_RDONLY | O_CLOEXEC)
        if file < 0, errno == ENOENT { return nil }
        guard file >= 0 else { throw FileError(path, "open", errno) }
        defer { close(file) }
        var lock = flock()
        lock.l_type = Int16(F_WRLCK)
        guard fcntl(file, F_GETLK, &lock) == 0 else { throw FileError(path, "fcntl", errno) }
        return lock.l_type == F_UNLCK ? nil : lock.l_pid
    }

    private static func firstReachable(_ hosts: [String]) async throws -> String? {
        let loop = MultiThreadedEventLoopGroup.singleton.next()
        let first = loop.makePromise(of: String?.self)
        let attempts = hosts.map { host in
            ClientBootstrap(group: loop).connectTimeout(.seconds(Limits.connectSeconds))
                .connect(host: host, port: volfilePort).map { channel in
                    channel.close(promise: nil)
                    first.succeed(host)
                }
        }
        EventLoopFuture.andAllComplete(attempts, on: loop).whenComplete { _ in first.succeed(nil) }
        return try await first.futureResult.get()
    }
}

package import EventLoops
import FoundationEssentials
import Glibc
import HostSystem
package import Logging
import Synchronization

/// Mounts volumes for containers and for the plugin itself.
///
/// One client mounts the root of each volume in a private directory. A container gets a bind mount
/// of its claim's directory, so it cannot see the rest of a pool, and a pool costs one process. The
/// kernel's mount table is the reference count, so a restarted plugin continues where it stopped.
package final class Mounter: Sendable {
    struct Use {
        /// The operations that are using the client.
        var count = 0
        /// The repair periods until an unused client is unmounted.
        var periodsLeft = 0
        /// The running client, cached to avoid reading the mount table.
        var client: MountClient?
    }

    package let host: any MountHost
    let clients: MountClients
    let clock: ServiceClock
    let log: Logger
    /// Serializes the starts, stops and bind mounts of each client key.
    let keys = KeyedGate()
    let targets = KeyedGate()
    let uses = Mutex<[String: Use]>([:])
    /// The volumes whose bind mounts may have become stale since the last repair.
    let suspectVolumes = Mutex<Set<String>>([])

    /// The attribute on the root of a claim's volume that holds the volume's ID. Clients do not
    /// reveal the ID, and the name may since have been given to another claim.
    var stampName: String { host.attributePrefix + "volume-id" }

    /// Creates `directory` for the clients' mount points. The path of each client's log begins with
    /// `logPrefix`. By default, the logs are in `directory`.
    package init(
        host: any MountHost, directory: String, logPrefix: String? = nil,
        clock: ServiceClock = .system, log: Logger
    )
        throws
    {
        try FileManager.default.createDirectory(
            atPath: directory, withIntermediateDirectories: true,
            attributes: [.posixPermissions: 0o700])
        let directory = try Self.resolved(directory)
        self.host = host
        self.clock = clock
        self.log = log
        clients = MountClients(
            host: host, directory: directory, logPrefix: logPrefix ?? directory + "/")
    }

    /// Runs the blocking `body` with the source's directory, which stays mounted during the call.
    /// With `checksSets`, throws `unavailable` for a claim unless the client reaches all sets.
    package func withDirectory<Value: Sendable>(
        of source: MountSource, checksSets: Bool = false,
        _ body: @escaping @Sendable (Directory) throws -> Value
    ) async throws -> Value {
        try await withConnectedClient(source) { client in
            let directory = try await open(source, client, checksSets: checksSets)
            return try await BlockingWork.run(on: directory.label) { try body(directory) }
        }
    }

    /// Throws if `source` is unavailable, or if its existing mount at `target` is disconnected.
    package func checkPublishable(_ source: MountSource, at target: String) async throws {
        if let point = try Self.canonical(target) {
            try await BlockingWork.run(on: point) { [host] () throws -> Void in
                guard try host.table()[point] != nil else { return }
                _ = try host.open(point, label: "\(source.volume):")
            }
        }
        _ = try await withConnectedClient(source) {
            try await open(source, $0, checksSets: true, checksFiles: true).label
        }
        if let point = try Self.canonical(target) { try await replaceIfStale(point) }
    }

    /// Like ``withDirectory(of:_:)``, for a body that does not block.
    func withRoot<Value>(of source: MountSource, _ body: (Directory) async throws -> Value)
        async throws -> Value
    {
        try await withClient(source) { try await body(open(source, $0)) }
    }

    /// Mounts `source` at `target`, which is created. Replaces a dead mount. A failure
    /// leaves no empty directory on which a container could start.
    package func publish(_ source: MountSource, at target: String, flags: Set<String>) async throws
    {
        guard let target = try Self.canonical(target) else {
            throw ClaimError(
                .invalid, "cannot mount at \(target): the parent directory does not exist")
        }
        let existed = try await targets.run(target) { () async throws -> Bool in
            guard try await !isPublished(source, at: target, flags: flags) else { return true }
            try await bind(source, at: target, flags: flags)
            return false
        }
        if existed { try await replaceIfStale(target) }
    }

    /// Unmounts and removes `target`. Never removes files.
    package func unpublish(_ target: String) async throws {
        guard let target = try Self.canonical(target) else { return }
        try await targets.run(target) {
            try await flush(target)
            for client in try await change(target, { try $0.detach(target) }) {
                try await release(client.source.clientKey)
            }
        }
    }

    /// Throws `notFound` if `target` is not a mount of a volume, or of `handle` if given, and
    /// another error if the mount does not work.
    package func usage(at target: String, of handle: ClaimHandle? = nil) async throws -> MountUsage
    {
        guard target.hasPrefix("/"), let target = try Self.canonical(target),
            let entry = try await table()[target], entry.isGluster
        else { throw ClaimError(.notFound, "no volume is mounted at \(target)") }
        if let handle, !entry.shows(handle) {
            throw ClaimError(.notFound, "volume \(handle) is not mounted at \(target)")
        }
        // A busy client also makes the kernel drop idle entries (`fuse_invalidate_entry`).
        if let handle, entry.root.hasSuffix(MountTable.Entry.droppedSuffix) {
            suspectVolumes.withLock { _ = $0.insert(handle.volume) }
        }
        return try await BlockingWork.run(
            on: target, within: Limits.statisticsTime, isExclusive: true
        ) { [host] in try host.open(target, label: target).usage() }
    }

    func table() async throws -> MountTable {
        try await BlockingWork.run(on: "the mount table") { [host] in try host.table() }
    }

    /// Runs a change to the local mounts. It is not abandoned if the task is cancelled, because it
    /// would then run concurrently with the next change.
    func change<Value: Sendable>(
        _ subject: String, _ body: @escaping @Sendable (MountClients) throws -> Value
    ) async throws -> Value {
        try await BlockingWork.run(on: subject, isCancellable: false) { [clients] in
            try body(clients)
        }
    }

    /// Replaces whatever GlusterFS mount is at `target`, once the new directory is open.
    func bind(_ source: MountSource, at target: String, flags: Set<String>) async throws {
        try await withConnectedClient(source) { client in
            // Without the files of an offline set, a claim can look new to its application.
            let directory = try await open(source, client, checksSets: true, checksFiles: true)
            try await keys.run(client.source.clientKey) {
                try await change(target) { clients in
                    try clients.anchor(client, clients.host.table())
                    _ = try clients.detach(target)
                    guard mkdir(target, 0o750) == 0 else { throw FileError(target, "mkdir", errno) }
                    do {
                        try clients.host.bind(
                            directory, at: target, flags: flags, scratch: client.scratch)
                    } catch {
                        rmdir(target)
                        throw error
                    }
                }
            }
        }
    }

    private func isPublished(_ source: MountSource, at target: String, flags: Set<String>)
        async throws -> Bool
    {
        let table = try await table()
        guard let entry = table[target] else { return false }
        let client = try await change(target) { try $0.client(of: entry, table) }
        guard entry.isGluster, entry.source.hasSuffix(":" + source.volume),
            entry.path == source.path, entry.flags.contains("ro") == flags.contains("ro"),
            flags.isSubset(of: entry.flags),
            (client?.source ?? source).volumeID == source.volumeID,
            (client?.source ?? source).arguments == source.arguments
        else {
            throw ClaimError(
                .exists, "\(target) is already mounted with a different source or options")
        }
        if let client { return try host.isRunning(client) }
        return (try? await usage(at: target)) != nil
    }

    private func open(
        _ source: MountSource, _ client: MountClient, checksSets: Bool = false,
        checksFiles: Bool = false
    )
        async throws -> Directory
    {
        let bricks = PoolTesting.bricks
        defer {
            if !source.path.isEmpty { suspectVolumes.withLock { _ = $0.insert(source.volume) } }
        }
        return try await BlockingWork.run(on: "volume \(source.volume)") { [host, stampName] in
            let root: Directory
            do { root = try host.open(client.point, label: "\(source.volume):") } catch {
                var failure = ClaimError(error)
                failure.isDisconnected = true
                throw failure
            }
            if checksSets, source.needsAllSets == true {
                try Self.requireAllSets(root, of: source.volume, bricks)
            }
            // The stamp can be missing, because GlusterFS does not copy it to new sets.
            if !source.lingers, let id = source.volumeID, try root.attribute(stampName) ?? id != id
            {
                throw ClaimError(
                    .notFound,
                    "volume \(source.volume) no longer exists; "
                        + "a different volume now has its name")
            }
            if checksFiles, source.needsAllSets == true {
                try Self.requireFilesOrMajority(root, of: source)
            }
            guard let directory = try root.descendant(source.path) else {
                throw ClaimError(
                    .notFound, "volume \(source.volume) has no directory /\(source.path)")
            }
            return directory
        }
    }

    /// Returns the path as it appears in the mount table, or nil if its parent does not exist. The
    /// last component is not examined, because it may be a dead mount.
    private static func canonical(_ path: String) throws -> String? {
        let names = path.split(separator: "/")
        guard path.hasPrefix("/"), !path.utf8.contains(0), let last = names.last, last != "..",
            last != "."
        else {
            throw ClaimError(.invalid, "invalid mount point \"\(path)\": expected an absolute path")
        }
        do {
            let parent = try resolved("/" + names.dropLast().joined(separator: "/"))
            return parent == "/" ? "/\(last)" : "\(parent)/\(last)"
        } catch let error as FileError where error.code == ENOENT { return nil }
    }

    private static func resolved(_ path: String) throws -> String {
        guard let resolved = realpath(path, nil) else { throw FileError(path, "realpath", errno) }
        defer { free(resolved) }
        return String(cString: resolved)
    }
}

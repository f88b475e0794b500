import FoundationEssentials
import Glibc
import HostSystem

/// The clients that a plugin has started, including in earlier runs. Each has a record beside its
/// mount point, which is written first and removed last. Every call blocks.
struct MountClients: Sendable {
    let host: any MountHost
    let directory: String
    /// The prefix of each log file's path.
    let logPrefix: String

    /// Reads only the records whose names begin with `key`.
    func all(key: String = "") throws -> [MountClient] {
        try Directory(directory, label: directory).names().map(\.text)
            .filter { $0.hasPrefix(key) && $0.hasSuffix(".json") }.sorted().compactMap { file in
                let bytes = try DurableFile.read(
                    "\(directory)/\(file)", atMost: Limits.clientRecordBytes)
                // A damaged record must not keep all other volumes from being mounted.
                let source = bytes.flatMap {
                    try? JSONDecoder().decode(MountSource.self, from: Data($0))
                }
                return source.map { client($0, name: String(file.dropLast(".json".count))) }
            }
    }

    func add(_ source: MountSource) throws -> MountClient {
        let client = client(source, name: "\(source.clientKey).\(String.nonce().prefix(8))")
        try DurableFile.replace(client.recordFile, with: Array(JSONEncoder().encode(source)))
        guard mkdir(client.point, 0o700) == 0 else { throw FileError(client.point, "mkdir", errno) }
        return client
    }

    /// Mounts the client's ``MountClient/anchor`` if it is missing.
    func anchor(_ client: MountClient, _ table: MountTable) throws {
        guard table[client.anchor] == nil, table[client.point] != nil else { return }
        guard mkdir(client.anchor, 0o700) == 0 || errno == EEXIST else {
            throw FileError(client.anchor, "mkdir", errno)
        }
        try host.duplicate(client.point, at: client.anchor)
    }

    /// The client exits when its last mount is gone, including those in containers.
    func remove(_ client: MountClient, keepsLog: Bool) throws {
        for point in [client.scratch, client.anchor, client.point] {
            try host.unmount(point)
            guard rmdir(point) == 0 || errno == ENOENT else {
                throw FileError(point, "rmdir", errno)
            }
        }
        if !keepsLog { unlink(client.logFile) }
        for file in [client.pidFile, client.recordFile] { unlink(file) }
    }

    /// Unmounts and removes `target`, and returns the clients that served it.
    func detach(_ target: String) throws -> [MountClient] {
        let table = try host.table()
        var former: [MountClient] = []
        for entry in table.entries.reversed() where entry.point == target {
            guard entry.isGluster else {
                throw ClaimError(
                    .refused,
                    "cannot unmount \(target): its file system type is \(entry.type), not GlusterFS"
                )
            }
            if let client = try client(of: entry, table) { former.append(client) }
            try host.unmount(target)
        }
        guard rmdir(target) == 0 || errno == ENOENT else { throw FileError(target, "rmdir", errno) }
        return former
    }

    func isAlive(_ client: MountClient, _ table: MountTable) throws -> Bool {
        try table[client.point] != nil && host.isRunning(client)
    }

    /// Returns the client that serves a bind mount.
    func client(of entry: MountTable.Entry, _ table: MountTable) throws -> MountClient? {
        let prefix = directory + "/"
        let points = table.entries.filter {
            $0.device == entry.device && $0.point.hasPrefix(prefix)
        }
        let names: [String] = points.map {
            String($0.point.dropFirst(prefix.count)).replacing(MountClient.anchorSuffix, with: "")
        }
        return try names.flatMap { try all(key: $0) }.first
    }

    private func client(_ source: MountSource, name: String) -> MountClient {
        MountClient(
            source: source, point: "\(directory)/\(name)", logFile: "\(logPrefix)\(name).log")
    }
}

extension MountTable {
    /// The bind mounts of a client, apart from those for the plugin's own use.
    func binds(of client: MountClient) -> [Entry] {
        guard let own = self[client.anchor] ?? self[client.point], own.isGluster else { return [] }
        let ownPoints = [client.point, client.anchor, client.scratch]
        return entries.filter { $0.device == own.device && !ownPoints.contains($0.point) }
    }
}

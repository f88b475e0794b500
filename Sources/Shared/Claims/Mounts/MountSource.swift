import GlusterModel

/// Everything that a mount needs, so that mounting works without the REST API.
package struct MountSource: Hashable, Sendable, Codable {
    package let volume: String
    /// The directory, relative to the volume's root.
    package var path: String
    /// If set, a volume that is stamped with another ID is not mounted.
    let volumeID: String?
    /// The volfile servers.
    package let servers: [String]
    /// Additional arguments for the client.
    package private(set) var arguments: [String]
    /// Whether the client stays mounted for a while after its last use.
    var lingers = false
    /// True for a claim, which is published only while all sets are online. Nil in older records.
    var needsAllSets: Bool?
    /// Selects another client while containers still use a disconnected one. Nil for the first.
    var generation: Int?

    package init(_ handle: ClaimHandle, servers: [String], options: MountOptions = MountOptions()) {
        (volume, path) = (handle.volume, handle.path)
        volumeID = if case .volume(_, let id) = handle { id } else { nil }
        self.servers = Self.distinct(servers)
        arguments = options.arguments
        if case .existing = handle { needsAllSets = false } else { needsAllSets = true }
    }

    /// A mount for managing a pool. It caches nothing, because other hosts change the pool too.
    init(pool: String, id: String, servers: [String]) {
        (volume, path, volumeID, lingers) = (pool, "", id, true)
        self.servers = Self.distinct(servers)
        arguments = [
            "--acl", "--attribute-timeout=0", "--entry-timeout=0",
            "--xlator-option=*md-cache.md-cache-timeout=0",
        ]
    }

    /// Parses host names and addresses from user input.
    package static func servers(_ typed: [String]) throws(ClaimError) -> [String] {
        try typed.map { text throws(ClaimError) in
            guard let host = HostAddress(typed: text) else {
                throw ClaimError(
                    .invalid, "invalid server \"\(text)\": expected \(HostAddress.expected)")
            }
            return "\(host)"
        }
    }

    /// The same directory through a client that may write to full bricks. A negative PID exempts it
    /// from `storage.reserve` (posix.h, `DISK_SPACE_CHECK_AND_GOTO`), so never publish it.
    package var usingReserve: MountSource {
        var source = self
        source.arguments.append("--client-pid=-100")
        return source
    }

    /// Sources with the same key share a client.
    var clientKey: String {
        var parts = [volume, volumeID ?? ""] + servers.sorted() + arguments
        if let generation { parts.append("\(generation)") }
        return "\(volume.prefix(100))-\(parts.joined(separator: " ").shortDigest)"
    }

    private static func distinct(_ servers: [String]) -> [String] {
        var seen: Set<String> = []
        return Array(servers.filter { seen.insert($0).inserted }.prefix(Limits.serversMax))
    }
}

/// The sizes that statfs(2) reports.
package struct MountUsage: Hashable, Sendable {
    package struct Amounts: Hashable, Sendable {
        package var total: Int64
        package var used: Int64
        package var available: Int64
    }

    package var bytes: Amounts
    package var inodes: Amounts
}

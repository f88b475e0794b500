import Claims
import FoundationEssentials
import Glibc
import HostSystem

/// What this host needs to mount a volume without the REST API. It survives a reboot.
struct KnownVolume: Hashable, Sendable, Codable {
    var handle: String
    var servers: [String]
    var bytes: UInt64?
    /// True if the volume may have this host's ``UseMarks`` attribute.
    var mayBeMarked = false
    /// True if a removal was interrupted, so that some files may be missing.
    var isHalfRemoved = false
    /// For an existing volume, whether `-o servers` was given. Nil in older records.
    var hasOwnServers: Bool?

    init(_ claim: Claim) {
        (handle, servers, bytes) = ("\(claim.handle)", claim.servers, claim.bytes)
    }

    init(existing handle: ClaimHandle, servers: [String]) {
        (self.handle, self.servers) = ("\(handle)", servers)
    }

    var isExisting: Bool { if case .existing = ClaimHandle(handle) { true } else { false } }
}

/// The containers that use a volume on this host. It survives a restart of the plugin, but not a
/// reboot, after which the runtimes mount their volumes again.
struct VolumeUse: Hashable, Sendable, Codable {
    /// One item for each mount request. Docker repeats a container's ID for `docker cp`.
    var mounts: [String] = []
    /// True while the volume is mounted without this host's mark, which could not be written.
    var needsMark = false
    /// The host ID in the mark. Nil in older records.
    var markedAs: String?
    /// True if a mount has failed, so that a container may be waiting to be started.
    var isAwaited = false
}

/// One JSON file for each volume.
struct Records<Record: Codable & Sendable>: Sendable {
    private let directory: String
    private let suffix = ".json"

    init(in directory: String) throws {
        self.directory = directory
        try FileManager.default.createDirectory(
            atPath: directory, withIntermediateDirectories: true,
            attributes: [.posixPermissions: 0o700])
    }

    func names() throws -> [String] {
        try FileManager.default.contentsOfDirectory(atPath: directory)
            .filter { $0.hasSuffix(suffix) }.map { String($0.dropLast(suffix.count)) }.sorted()
    }

    func get(_ name: String) throws -> Record? {
        guard let bytes = try DurableFile.read(path(name), atMost: Limits.recordBytes) else {
            return nil
        }
        do { return try JSONDecoder().decode(Record.self, from: Data(bytes)) } catch {
            throw ClaimError(.refused, "\(path(name)) is damaged; delete it")
        }
    }

    func set(_ name: String, _ record: Record?) throws {
        if let record {
            try DurableFile.replace(path(name), with: Array(JSONEncoder().encode(record)))
        } else if unlink(path(name)) != 0, errno != ENOENT {
            throw FileError(path(name), "unlink", errno)
        }
    }

    private func path(_ name: String) -> String { "\(directory)/\(name)\(suffix)" }
}

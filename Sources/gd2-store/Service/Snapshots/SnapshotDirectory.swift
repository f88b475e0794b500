import EtcdAPI
import FoundationEssentials
import GD2Error
import GRPCCore
import Glibc
import GlusterModel
import NIOPosix
import StoreAPI

/// Snapshots of the store on this node's disk: `snapshots/<epoch>-<revision>-<seconds>.db`.
struct SnapshotDirectory: Sendable {
    let path: String
    /// For the time of one request, glustercli copies a file to `import-<pid>-<name>`.
    private let importPrefix: String
    private let verified = VerifiedSnapshots()

    init(stateDirectory: String) {
        path = stateDirectory + "/snapshots"
        importPrefix = stateDirectory + "/import-"
    }

    /// Saves a snapshot from the local etcd and verifies the file. Waits for an etcd that is
    /// restarting, as it does when members join.
    func save(from etcd: any RaftEngine, epoch: Epoch) async throws -> StoreSnapshot {
        let end = ContinuousClock.now + Limits.etcdBack
        while true {
            do { return try await saveOnce(from: etcd, epoch: epoch) } catch let error as RPCError {
                guard error.code == .unavailable, .now < end else { throw error }
                try await Task.sleep(for: Limits.etcdBackPoll)
            }
        }
    }

    private func saveOnce(from etcd: any RaftEngine, epoch: Epoch) async throws -> StoreSnapshot {
        try FileManager.default.createDirectory(
            atPath: path, withIntermediateDirectories: true,
            attributes: [.posixPermissions: 0o700])
        let status = try await etcd.status(within: .milliseconds(Limits.etcdCallMs))
        let revision = status.header.revision
        let now = Int64(Date().timeIntervalSince1970)
        let name = "\(epoch)-\(revision)-\(now).db"
        let unfinished = path + "/unfinished"
        try await write(etcd, to: unfinished)
        let file = try await NIOThreadPool.singleton.runIfActive {
            SnapshotFile(reading: unfinished)
        }
        guard let file, file.problem == nil, let made = Self.describe(file, path, name) else {
            unlink(unfinished)
            throw GD2Error(
                .internal,
                "cannot save a store snapshot: the data received from etcd is damaged: "
                    + "\(file?.problem ?? "file is unreadable")")
        }
        guard rename(unfinished, made.path) == 0 else {
            throw GD2Error(
                .internal, "cannot create \(made.path): \(String(cString: strerror(errno)))")
        }
        try dropOld()
        return made
    }

    private func write(_ etcd: any RaftEngine, to file: String) async throws {
        unlink(file)
        let descriptor = open(file, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0o600)
        guard descriptor >= 0 else {
            throw GD2Error(.internal, "cannot create \(file): \(String(cString: strerror(errno)))")
        }
        defer { close(descriptor) }
        try await etcd.snapshot { part in try Self.append(part, to: descriptor, file) }
        guard fsync(descriptor) == 0 else {
            throw GD2Error(.internal, "cannot sync \(file): \(String(cString: strerror(errno)))")
        }
    }

    private static func append(
        _ bytes: [UInt8], to descriptor: Int32, _ file: String
    ) throws {
        var written = 0
        while written < bytes.count {
            let count = bytes.withUnsafeBytes { bytes in
                Glibc.write(
                    descriptor, bytes.baseAddress?.advanced(by: written), bytes.count - written)
            }
            guard count > 0 else {
                throw GD2Error(
                    .internal, "cannot write \(file): \(String(cString: strerror(errno)))")
            }
            written += count
        }
    }

    /// Returns all snapshots, newest first. Each has been verified within the last hour.
    func all() async throws -> [StoreSnapshot] {
        try await NIOThreadPool.singleton.runIfActive {
            try verified.results(for: names().map { path + "/" + $0 }, nowSeconds: time(nil)) {
                describe(String($0.dropFirst(path.count + 1)))
            }
        }
    }

    /// Finds a snapshot by its name or path.
    func find(_ text: String) async throws -> StoreSnapshot? {
        if text.hasPrefix(importPrefix) { return try await imported(text) }
        let name = text.hasPrefix(path + "/") ? String(text.dropFirst(path.count + 1)) : text
        guard !name.contains("/") else { return nil }
        return try await NIOThreadPool.singleton.runIfActive { describe(name) }
    }

    private func imported(_ copy: String) async throws -> StoreSnapshot? {
        let suffix = copy.dropFirst(importPrefix.count)
        guard !suffix.contains("/") else { return nil }
        let name = String(suffix.drop { $0 != "-" }.dropFirst())
        let file = try await NIOThreadPool.singleton.runIfActive { SnapshotFile(reading: copy) }
        return file.map {
            StoreSnapshot(
                name: name, path: copy, created: 0, bytes: $0.bytes, revision: 0,
                digest: $0.digest, isDamaged: $0.problem != nil, message: $0.problem ?? "")
        }
    }

    /// When the newest was taken, in seconds since 1970.
    var newest: Int64? { (try? names())?.first.flatMap { Self.parts(of: $0)?.created } }

    private func names() throws -> [String] {
        if access(path, F_OK) != 0, errno == ENOENT { return [] }
        let found: [String]
        do { found = try FileManager.default.contentsOfDirectory(atPath: path) } catch {
            throw GD2Error(.unavailable, "cannot list the snapshots in \(path): \(error)")
        }
        return found.filter { Self.parts(of: $0) != nil }.sorted {
            (Self.parts(of: $0)?.created ?? 0, $0) > (Self.parts(of: $1)?.created ?? 0, $1)
        }
    }

    private func describe(_ name: String) -> StoreSnapshot? {
        SnapshotFile(reading: path + "/" + name).flatMap { Self.describe($0, path, name) }
    }

    private static func describe(
        _ file: SnapshotFile, _ directory: String, _ name: String
    ) -> StoreSnapshot? {
        guard let parts = parts(of: name) else { return nil }
        return StoreSnapshot(
            name: name, path: directory + "/" + name, created: parts.created, bytes: file.bytes,
            revision: parts.revision, digest: file.digest, isDamaged: file.problem != nil,
            message: file.problem ?? "checksum verified")
    }

    private static func parts(of name: String) -> (revision: Int64, created: Int64)? {
        guard name.hasSuffix(".db") else { return nil }
        let numbers = name.dropLast(3).split(separator: "-").map { Int64($0) }
        guard numbers.count == 3, numbers[0] != nil, let revision = numbers[1],
            let created = numbers[2]
        else { return nil }
        return (revision, created)
    }

    private func dropOld() throws {
        for name in try names().dropFirst(Limits.snapshotsKept) { unlink(path + "/" + name) }
    }
}

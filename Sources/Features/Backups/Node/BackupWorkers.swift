import Crypto
import Disks
import EventLoops
import Feature
import FeatureAPI
import FeatureModel
import Formats
import FoundationEssentials
import GD2Error
import Glibc
import GlusterModel
import HostSystem

/// Starts this node's workers, and makes them follow the runs in the store.
struct BackupWorkers {
    /// What the worker gets in addition to its spec.
    private struct Input: Encodable {
        private enum CodingKeys: CodingKey { case node, location, seconds }

        let spec: BackupSpec
        let location: BackupLocation
        let node: [String: JSONValue]

        func encode(to encoder: any Encoder) throws {
            try spec.encode(to: encoder)
            var container = encoder.container(keyedBy: CodingKeys.self)
            try container.encode(node, forKey: .node)
            try container.encode(location, forKey: .location)
            if spec.run == nil { try container.encode(BackupLimits.callSeconds, forKey: .seconds) }
        }
    }

    private static let python = "/usr/bin/python3"
    private static let lock = KeyedLock<String>()
    private static let callPrefix = "call-"
    /// A short operation's directory is left behind only if gd2-brickd exits meanwhile.
    private static let callKeptSeconds: TimeInterval = 120
    private static let scripts = [
        "backup": PackageResources.backup_py, "catalog": PackageResources.catalog_py,
        "evidence": PackageResources.evidence_py,
        "drill": PackageResources.drill_py, "job": PackageResources.job_py,
        "omissions": PackageResources.omissions_py, "quota": PackageResources.quota_py,
        "placement": PackageResources.placement_py, "restic": PackageResources.restic_py,
        "restore": PackageResources.restore_py, "sample": PackageResources.sample_py,
        "store": PackageResources.store_py, "target": PackageResources.target_py,
        "volume": PackageResources.volume_py, "worker": PackageResources.worker_py,
    ]
    /// Each version gets its own directory, so that an upgrade does not change a running worker.
    private static let version = SHA256.hash(
        data: scripts.sorted { $0.key < $1.key }.flatMap(\.value)
    ).hexadecimal.prefix(12)

    let node: any NodeTools

    private var base: String { node.directories.run + "/gd2-backups" }
    private var state: String { node.directories.state + "/backups" }

    var names: [String] { directoryEntries(base + "/workers") ?? [] }

    func directory(_ name: String) -> WorkerDirectory {
        WorkerDirectory(path: "\(base)/workers/\(name)")
    }

    /// `PATH` in restic.py has the same directories.
    static func check(exists: (String) -> Bool = { access($0, X_OK) == 0 }) throws(GD2Error) {
        let directories = ["/usr/local", "/usr", ""].flatMap { [$0 + "/sbin", $0 + "/bin"] }
        let missing =
            (directories.contains { exists($0 + "/restic") } ? [] : ["restic"])
            + (exists(python) ? [] : ["python3"])
        guard let package = missing.first else { return }
        throw GD2Error(.dependency, "\(package) is not installed; backups require this package")
    }

    func call(_ spec: BackupSpec) async throws(GD2Error) -> BackupReport {
        guard spec.run == nil, [.open, .list, .voters].contains(spec.operation) else {
            throw GD2Error(
                .invalid, "backup operation \"\(spec.operation)\" can run only as a background job")
        }
        let name = Self.callPrefix + UUID().uuidString.lowercased()
        defer { remove(name) }
        let arguments = try await Self.lock.run(for: base) { () throws(GD2Error) in
            guard names.count(where: { $0.hasPrefix(Self.callPrefix) }) < BackupLimits.calls else {
                throw GD2Error(
                    .tooManyRequests, "too many concurrent requests to backup targets; try again")
            }
            return try await prepare(spec, as: name)
        }
        // A repeated request must not find a half-created repository, or initialize it again.
        let key: String = spec.creation == nil ? name : "\(base) \(spec.target.url)"
        try await Self.lock.run(for: key) { () throws(GD2Error) in
            _ = try await node.runChecked(
                Self.python, arguments, within: .seconds(BackupLimits.callSeconds + 6))
        }
        return directory(name).report()
    }

    func start(_ spec: BackupSpec) async throws(GD2Error) {
        try await Self.lock.run(for: base) { () throws(GD2Error) in
            guard let name = spec.run, let run = try await assigned()[name] else {
                throw GD2Error(.conflict, "the job is not assigned to this node")
            }
            guard !directory(name).exists else { return }
            do throws(GD2Error) {
                try await node.startOutside(
                    Self.python, prepare(spec, as: name), title: "gd2 job to \(run.action)")
            } catch {
                remove(name)
                throw error
            }
        }
    }

    /// Returns nil if the worker does not exist. For a backup, waits for the next report. Other
    /// runs return at once, because gd2-rest checks a restore's free space between polls.
    func poll(_ name: String) async throws(GD2Error) -> BackupReport? {
        let runs = try await follow()
        guard names.contains(name) else { return nil }
        let worker = directory(name)
        guard let run = runs[name], run.operation == .backup, run.stop == nil else {
            return worker.report()
        }
        return await Self.nextReport(clock: .system) { worker.report() }
    }

    /// Waits a few seconds for the report to change, unless it needs a response.
    static func nextReport(
        clock: ServiceClock, read: () -> BackupReport
    ) async -> BackupReport {
        let deadline = clock.now() + BackupLimits.reportWait
        var report = read()
        let text = report.text
        // At 99%, the result follows shortly, and should not wait for another poll.
        while report.state == .running, report.needsEvidence != true,
            report.text == text || report.percent == 99, clock.now() < deadline
        {
            do { try await clock.sleep(BackupLimits.reportPause) } catch { break }
            report = read()
        }
        return report
    }

    /// Renews the leases that the store confirms, and stops or removes all other workers.
    /// Returns this node's runs by worker name.
    func follow() async throws(GD2Error) -> [String: BackupRun] {
        try await Self.lock.run(for: base) { () throws(GD2Error) -> [String: BackupRun] in
            let runs = try await assigned()
            try await names.tryEach { name in
                let directory = directory(name)
                if let run = runs[name] {
                    try directory.renewLease()
                    if run.stop != nil { try directory.requestStop() }
                } else if name.hasPrefix(Self.callPrefix) {
                    if directory.age(of: "lease") ?? 0 > Self.callKeptSeconds { remove(name) }
                } else if directory.isRunning {
                    try directory.requestStop()
                } else {
                    remove(name)
                }
            }
            return runs
        }
    }

    private func assigned() async throws(GD2Error) -> [String: BackupRun] {
        let runs = try await BackupRun.all(node).values.filter { $0.node == node.peer }
        return Dictionary(runs.map { ($0.worker, $0) }) { $1 }
    }

    /// Returns the arguments for Python.
    private func prepare(_ spec: BackupSpec, as name: String) async throws(GD2Error) -> [String] {
        try Self.check()
        let (directories, location) = (node.directories, try BackupLocation(spec.target.url))
        let paths = [
            "private": base + "/private", "scratch": "\(state)/scratch/\(name)",
            "cache": state + "/cache", "logs": directories.logs, "glusterfs": directories.client,
            "socket": directories.volfileSocket,
        ]
        var facts = paths.mapValues(JSONValue.string)
        facts["bricks"] = .array(await node.brickPaths().map { .string("\($0)") })
        let program = "\(base)/worker-\(Self.version)"
        do {
            for path in [program, base + "/private", state + "/scratch"] {
                try FileManager.default.createDirectory(
                    atPath: path, withIntermediateDirectories: true,
                    attributes: [.posixPermissions: 0o700])
            }
            for (script, bytes) in Self.scripts where access("\(program)/\(script).py", F_OK) != 0 {
                try DurableFile.replace("\(program)/\(script).py", with: bytes)
            }
            // A reboot leaves the scratch directories of its workers behind.
            for old in directoryEntries(state + "/scratch") ?? [] where !directory(old).exists {
                remove(old)
            }
            try directory(name).create(
                spec: JSONEncoder().encode(Input(spec: spec, location: location, node: facts)))
        } catch { throw GD2Error(.conflict, "cannot prepare the backup worker: \(error)") }
        return ["-BEs", "-X", "utf8", program + "/worker.py", directory(name).path]
    }

    /// `follow` and `prepare` try again to remove whatever remains.
    private func remove(_ name: String) {
        for path in ["\(state)/scratch/\(name)", directory(name).path] {
            try? FileManager.default.removeItem(atPath: path)
        }
    }
}

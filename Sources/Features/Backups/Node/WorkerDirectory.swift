import FeatureModel
import FoundationEssentials
import Glibc
import HostSystem

/// The files through which gd2-brickd and one worker communicate, so that either can outlive the
/// other. They are in memory, and a reboot removes them together with the worker.
///
/// - `spec.json`: the worker's input. It deletes the file once it holds `lock`.
/// - `lease`: rewritten whenever the store confirms the run. The worker pauses if that stops.
/// - `stop`: makes the worker clean up and exit.
/// - `evidence.json`: the response to a request in the report. The worker deletes it once read.
/// - `report.json`: the worker's progress or result.
struct WorkerDirectory: Sendable {
    /// How long a worker may take to read its input.
    private static let startSeconds: TimeInterval = 60
    private static let reportBytes = 4 << 20

    let path: String

    var exists: Bool { access(path, F_OK) == 0 }

    func create(spec: Data) throws {
        try FileManager.default.createDirectory(
            atPath: path, withIntermediateDirectories: true, attributes: [.posixPermissions: 0o700])
        try renewLease()
        try DurableFile.replace(path + "/spec.json", with: Array(spec))
    }

    func renewLease() throws { try DurableFile.replace(path + "/lease", with: []) }
    func requestStop() throws { try DurableFile.replace(path + "/stop", with: []) }

    func deliver(_ evidence: BackupEvidence) throws {
        try DurableFile.replace(
            path + "/evidence.json", with: Array(JSONEncoder().encode(evidence)))
    }

    /// The order of the checks follows the worker: it locks, deletes its input, reports and exits.
    var isRunning: Bool {
        if let age = age(of: "spec.json"), age < Self.startSeconds { return true }
        let descriptor = open(path + "/lock", O_RDONLY | O_CLOEXEC)
        guard descriptor >= 0 else { return errno != ENOENT }
        defer { close(descriptor) }
        return flock(descriptor, LOCK_SH | LOCK_NB) != 0
    }

    /// A result counts only once the worker has exited, because its mounts end with it.
    func report() -> BackupReport {
        let isRunning = isRunning
        // The worker withdraws its request before it deletes the evidence.
        let hasEvidence = access(path + "/evidence.json", F_OK) == 0
        var saved = savedReport()
        if hasEvidence { saved?.needsEvidence = nil }
        switch (saved, isRunning) {
        case (let report?, _) where (report.state == .running) == isRunning: return report
        case (nil, true): return BackupReport(.running, "starting")
        case (_?, true):
            var report = BackupReport(.running, "finishing")
            report.percent = 99
            return report
        case (_, false): return BackupReport(.dead)
        }
    }

    func age(of file: String) -> TimeInterval? {
        let attributes = try? FileManager.default.attributesOfItem(atPath: "\(path)/\(file)")
        return (attributes?[.modificationDate] as? Date).map(Date.now.timeIntervalSince)
    }

    private func savedReport() -> BackupReport? {
        let file = path + "/report.json"
        guard access(file, F_OK) == 0 else { return nil }
        do {
            let bytes: [UInt8]? = try DurableFile.read(file, atMost: Self.reportBytes)
            return try bytes.map { try JSONDecoder().decode(BackupReport.self, from: Data($0)) }
        } catch {
            return BackupReport(
                .failed, "the backup worker's report is unreadable (\("\(error)".prefix(200)))")
        }
    }
}

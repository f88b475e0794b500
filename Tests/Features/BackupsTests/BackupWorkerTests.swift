import FeatureModel
import FoundationEssentials
import GD2Error
import Glibc
import TemporaryFolder
import Testing

@testable import FeatureNode

@Suite struct BackupWorkerTests {
    @Test func aResultCountsOnlyAfterTheWorkerHasExited() throws {
        try TemporaryFolder.with { path in
            let directory = WorkerDirectory(path: "\(path)/worker")
            func write(_ report: BackupReport) throws {
                try JSONEncoder().encode(report).write(
                    to: URL(filePath: directory.path + "/report.json"))
            }
            try directory.create(spec: Data())
            #expect(directory.report().state == .running)
            let lock = open(directory.path + "/lock", O_WRONLY | O_CREAT | O_CLOEXEC, 0o600)
            defer { close(lock) }
            try #require(flock(lock, LOCK_EX) == 0)
            unlink(directory.path + "/spec.json")
            try write(BackupReport(.done, "saved"))
            #expect(directory.report().state == .running)
            flock(lock, LOCK_UN)
            #expect(directory.report() == BackupReport(.done, "saved"))
            try write(BackupReport(.running, "reading"))
            #expect(directory.report().state == .dead)
        }
    }

    @Test func aMissingResticIsNamed() throws {
        let error = #expect(throws: GD2Error.self) {
            try BackupWorkers.check { $0.hasSuffix("python3") }
        }
        #expect(error?.message == "restic is not installed; install the package restic")
        try BackupWorkers.check { ["/usr/bin/python3", "/usr/local/bin/restic"].contains($0) }
    }
}

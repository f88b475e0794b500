import FoundationEssentials
import Glibc
import Logging
import Synchronization
import TemporaryFolder
import Testing

@testable import HostSystem

struct SystemCallsTests {
    private final class Lines: Sendable {
        let errors = Mutex<[String]>([])
        var all: [String] { errors.withLock { $0 } }
    }

    private struct Recorder: LogHandler {
        let lines: Lines
        var metadata = Logger.Metadata()
        var logLevel = Logger.Level.info

        subscript(metadataKey key: String) -> Logger.Metadata.Value? {
            get { metadata[key] }
            set { metadata[key] = newValue }
        }

        func log(event: LogEvent) {
            lines.errors.withLock { $0.append("\(event.metadata?["error"] ?? "")") }
        }
    }

    private let lines = Lines()

    private func makeLog() -> FailureLog {
        FailureLog { [lines] in Logger(label: "test") { _ in Recorder(lines: lines) } }
    }

    @Test func repeatedFailuresAreLoggedOncePerPeriod() {
        let log = makeLog()
        let now = ContinuousClock.now
        for file in [0, 0] + Array(0..<100) { log.add("stat", "/\(file)", "EIO", now: now) }
        #expect(lines.all.count == Limits.failuresPerCall)
        log.add("open", "/0", "EPERM", now: now)
        log.add("stat", "/0", "again", now: now + Limits.logPeriod)
        #expect(lines.all.suffix(2) == ["EPERM", "again"])
    }

    @Test func foundationErrorsAreLoggedWithTheirErrnoUnlessTheFileIsMissing() throws {
        try TemporaryFolder.with { directory in
            let log = makeLog()
            symlink("loop", "\(directory)/loop")
            for name in ["missing", "loop"] {
                do { _ = try Data(contentsOf: URL(filePath: "\(directory)/\(name)")) } catch {
                    log.add("read", name, error)
                }
            }
            #expect(lines.all == [String(cString: strerror(ELOOP))])
        }
    }

    @Test func callersStillSeeErrno() throws {
        try TemporaryFolder.with { directory in
            mkdir("\(directory)/a", 0o700)
            symlink("loop", "\(directory)/loop")
            #expect(directoryEntries(directory)?.sorted() == ["a", "loop"])
            let (names, code) = (directoryEntries("\(directory)/loop"), errno)
            #expect(names == nil && code == ELOOP)
        }
    }
}

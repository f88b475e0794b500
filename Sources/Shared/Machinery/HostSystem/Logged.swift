public import FoundationEssentials
import Glibc
import Logging
import Synchronization

// Helpers for callers that continue after a failed call and have no error to return. Without
// logging, a sandbox denial or a disk error would look like a missing file.

/// Makes a system call and returns its result with `errno` intact. Logs a failure unless it only
/// reports that something is absent or already exists, or its code is in `expecting`.
@discardableResult
public func logged<Result: SignedInteger>(
    _ name: String, _ subject: @autoclosure () -> String, _ call: @autoclosure () -> Result,
    expecting: [Int32] = []
) -> Result {
    let result = call()
    if result < 0 { logFailure(of: name, subject(), expecting: expecting) }
    return result
}

/// Like `logged` above, for a call that returns nil on failure.
public func logged<Value>(
    _ name: String, _ subject: @autoclosure () -> String, _ call: @autoclosure () -> Value?
) -> Value? {
    let result = call()
    if result == nil { logFailure(of: name, subject()) }
    return result
}

/// Logs `errno` of the call that has just failed, by the same rules, and preserves it.
public func logFailure(
    of name: String, _ subject: @autoclosure () -> String, expecting: [Int32] = []
) {
    let code = errno
    defer { errno = code }
    guard !FailureLog.ordinaryCodes.contains(code), !expecting.contains(code) else { return }
    FailureLog.shared.add(name, subject(), String(cString: strerror(code)))
}

/// Like `try?`, but logs the error unless it reports a missing file.
@discardableResult
public func attempt<Value>(
    _ name: String, _ subject: String, _ body: () throws -> Value
) -> Value? {
    do { return try body() } catch {
        FailureLog.shared.add(name, subject, error)
        return nil
    }
}

/// Like `attempt` above, for an asynchronous operation.
@discardableResult
public func attempt<Value>(
    _ name: String, _ subject: String, _ body: () async throws -> Value
) async -> Value? {
    do { return try await body() } catch {
        if !Task.isCancelled { FailureLog.shared.add(name, subject, error) }
        return nil
    }
}

/// Returns the contents of a file, or nil if it is missing or unreadable. Logs read errors.
public func fileContents(_ path: String) -> Data? {
    attempt("read", path) { try Data(contentsOf: URL(filePath: path)) }
}

/// The names in a directory, without `.` and `..`. Returns nil, with `errno` set and the failure
/// logged, if the directory cannot be read to its end.
public func directoryEntries(_ path: String) -> [String]? {
    guard let directory = logged("opendir", path, DirectoryReader(path)) else { return nil }
    let names = directory.map(\.text)
    guard directory.hasFailed() else { return names }
    logFailure(of: "readdir", path)
    return nil
}

/// Limits how often failures are logged: a dead disk fails the same call for every file.
final class FailureLog: Sendable {
    static let shared = FailureLog { Logger(label: "system-calls") }
    static let ordinaryCodes = [ENOENT, ENOTDIR, ENODATA, ESRCH, EEXIST, ENOTEMPTY]

    /// Evaluated lazily, because `runDaemon` must set up logging first.
    private let logger: @Sendable () -> Logger
    private let period = Mutex((began: ContinuousClock.now, failures: [String: Set<[String]>]()))

    init(logger: @escaping @Sendable () -> Logger) { self.logger = logger }

    func add(_ name: String, _ subject: String, _ error: any Error) {
        let cocoa = error as? CocoaError
        guard cocoa?.code != .fileNoSuchFile, cocoa?.code != .fileReadNoSuchFile else { return }
        let code = (cocoa?.underlying as? POSIXError)?.code.rawValue
        add(name, subject, code.map { String(cString: strerror($0)) } ?? "\(error)")
    }

    func add(
        _ name: String, _ subject: String, _ error: String, now: ContinuousClock.Instant = .now
    ) {
        let isNew = period.withLock { period in
            if now - period.began >= Limits.logPeriod { period = (now, [:]) }
            guard period.failures[name, default: []].count < Limits.failuresPerCall else {
                return false
            }
            return period.failures[name, default: []].insert([subject, error]).inserted
        }
        guard isNew else { return }
        let log = logger()
        log.warning(
            "operation failed",
            metadata: ["operation": "\(name)", "on": "\(subject)", "error": "\(error)"])
    }
}

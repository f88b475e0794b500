import FoundationEssentials
import Glibc
import Testing

/// Temporary directories that are removed with their contents when the body returns. A directory
/// that cannot be removed is recorded as a test issue.
public enum TemporaryFolder {
    /// With `onDisk`, the directory is in /var/tmp, which supports extended attributes. Otherwise
    /// it is in the system's temporary directory, which may be in memory.
    public static func with<Result>(
        onDisk: Bool = false, _ body: (_ path: String) throws -> Result
    ) throws -> Result {
        let path = try make(onDisk: onDisk)
        defer { remove(path).map { _ = Issue.record("\(path) is left behind: \($0)") } }
        return try body(path)
    }

    /// The async version of `with(onDisk:_:)`.
    public static func with<Result>(
        onDisk: Bool = false, _ body: (_ path: String) async throws -> Result
    ) async throws -> Result {
        let path = try make(onDisk: onDisk)
        defer { remove(path).map { _ = Issue.record("\(path) is left behind: \($0)") } }
        return try await body(path)
    }

    private static func make(onDisk: Bool) throws -> String {
        let parent = onDisk ? "/var/tmp" : FileManager.default.temporaryDirectory.path
        let path = "\(parent)/gd2-\(UUID().uuidString)"
        try FileManager.default.createDirectory(atPath: path, withIntermediateDirectories: false)
        return path
    }

    /// Removes the directory, and returns the error or nil on success. Retries for up to `limit`,
    /// because another thread may be creating files in it. Blocks, so that a cancelled task also
    /// waits.
    static func remove(_ path: String, limit: Duration = .seconds(5)) -> (any Error)? {
        let end = ContinuousClock.now + limit
        while FileManager.default.fileExists(atPath: path) {
            do { try FileManager.default.removeItem(atPath: path) } catch {
                guard ContinuousClock.now < end else { return error }
                usleep(10_000)
            }
        }
        return nil
    }
}

import FoundationEssentials
import Glibc
import GlusterModel
import HostSystem

/// Stores a crawl's progress on the brick itself, so that it moves with the disk and disappears
/// when the disk is wiped. The file is locked during a crawl.
final class CrawlFile {
    private let descriptor: Int32
    private var written = ContinuousClock.now

    private static let name = ".glusterfs/gd2-quota.json"
    private static let every = Duration.seconds(2)
    private static let bytesMax = 64 << 10
    private static let lockTries = 20
    private static let lockRetryUs: UInt32 = 10_000

    private static func path(_ brick: BrickPath) -> String { "\(brick)/\(name)" }

    /// Returns nil if another process holds the lock or the brick is not writable.
    init?(locking brick: BrickPath) {
        let path = Self.path(brick)
        descriptor = logged(
            "open", path, open(path, O_RDWR | O_CREAT | O_CLOEXEC | O_NOFOLLOW, 0o600))
        guard descriptor >= 0 else { return nil }
        // A status check holds the lock briefly, so retry.
        for _ in 0..<Self.lockTries {
            if flock(descriptor, LOCK_EX | LOCK_NB) == 0 { return }
            logFailure(of: "flock", path, expecting: [EWOULDBLOCK])
            usleep(Self.lockRetryUs)
        }
        // `deinit` also runs after a failed initializer, and closes the descriptor.
        return nil
    }

    deinit { close(descriptor) }

    var progress: CrawlProgress? { Self.read(descriptor) }

    /// Returns the recorded progress, and whether a crawl is running.
    static func state(of brick: BrickPath) -> (progress: CrawlProgress?, isRunning: Bool) {
        let descriptor = logged(
            "open", path(brick), open(path(brick), O_RDONLY | O_CLOEXEC | O_NOFOLLOW))
        guard descriptor >= 0 else { return (nil, false) }
        defer { close(descriptor) }
        let isRunning =
            logged(
                "flock", path(brick), flock(descriptor, LOCK_SH | LOCK_NB), expecting: [EWOULDBLOCK]
            ) != 0
        return (read(descriptor), isRunning)
    }

    private static func read(_ descriptor: Int32) -> CrawlProgress? {
        var bytes = [UInt8](repeating: 0, count: bytesMax)
        let count = logged("pread", name, pread(descriptor, &bytes, bytes.count, 0))
        guard count > 0 else { return nil }
        return try? JSONDecoder().decode(CrawlProgress.self, from: Data(bytes.prefix(count)))
    }

    /// Updates the count, but writes the file at most once per `every`.
    func write(counting files: Int, _ progress: inout CrawlProgress) {
        progress.files = files
        guard ContinuousClock.now - written >= Self.every else { return }
        written = .now
        write(progress)
    }

    /// Pads the record to a fixed length where possible, so that a rewrite succeeds on a full disk.
    func write(_ progress: CrawlProgress) {
        guard var bytes = (try? JSONEncoder().encode(progress)).map(Array.init) else { return }
        bytes += [UInt8](repeating: UInt8(ascii: " "), count: max(0, 512 - bytes.count))
        let count = logged("write", Self.name, pwrite(descriptor, bytes, bytes.count, 0))
        guard count == bytes.count else { return }
        logged("ftruncate", Self.name, ftruncate(descriptor, off_t(bytes.count)))
        logged("fdatasync", Self.name, fdatasync(descriptor))
    }
}

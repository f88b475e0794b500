import Crypto
import GD2Error
import Glibc
import Synchronization

/// Compares files with their signatures. A large file takes several calls, because a query must
/// respond within seconds.
final class FileChecksums: Sendable {
    private struct Key: Hashable {
        var path: String
        var expected: [UInt8]
    }

    private struct Progress {
        var hash = SHA256()
        var offset = 0
        var used = ContinuousClock.now
    }

    static let chunkBytes = 1 << 20

    /// The files that have needed more than one call. A finished checksum stays here too, so that
    /// it is not computed again while the file's other copies are still being read.
    private let slow = Mutex<[Key: Progress]>([:])

    /// Returns nil if the file has not been read to its end within `limit`. Blocks on the disk.
    func matches(_ path: String, _ expected: [UInt8], within limit: Duration) throws(GD2Error)
        -> Bool?
    {
        let (key, start) = (Key(path: path, expected: expected), ContinuousClock.now)
        let earlier = slow.withLock { slow in
            slow = slow.filter { start - $0.value.used < BitrotLimits.checksumLifetime }
            return slow[key]
        }
        let file = open(path, O_RDONLY | O_NOFOLLOW | O_CLOEXEC)
        guard file >= 0 else { throw BrickHandle.failure("open", path) }
        defer { close(file) }
        var progress = earlier ?? Progress()
        var buffer = [UInt8](repeating: 0, count: Self.chunkBytes)
        var count = 0
        repeat {
            count = pread(file, &buffer, Self.chunkBytes, progress.offset)
            guard count >= 0 else { throw BrickHandle.failure("read", path) }
            buffer.withUnsafeBytes { bytes in
                progress.hash.update(
                    bufferPointer: UnsafeRawBufferPointer(rebasing: bytes[..<count]))
            }
            progress.offset += count
        } while count > 0 && ContinuousClock.now - start < limit
        if earlier != nil || count > 0 { try save(progress, for: key) }
        return count > 0 ? nil : progress.hash.finalize().elementsEqual(expected)
    }

    private func save(_ progress: Progress, for key: Key) throws(GD2Error) {
        let saved = Progress(hash: progress.hash, offset: progress.offset)
        let fits = slow.withLock { slow in
            guard slow[key] != nil || slow.count < BitrotLimits.checksums else { return false }
            slow[key] = saved
            return true
        }
        guard fits else {
            throw GD2Error(
                .unavailable, "too many checksum verifications are in progress; try again later")
        }
    }
}

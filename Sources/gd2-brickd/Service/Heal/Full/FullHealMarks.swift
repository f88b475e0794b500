import CoreFoundation
import Glibc
import GlusterModel
import HostSystem
import VolumeData

/// The full heals that users have requested and that have not finished, as one file for each
/// crawled brick. The self-heal daemon locks and empties these files
/// (packaging/heal-guard/crawl.c).
struct FullHealMarks: Sendable {
    private static let bytesMax = 4_096

    private let directory: String

    init(state: String) { directory = state + "/full-heals" }

    /// The path of each mark of a volume, without the brick's index.
    func prefix(of volume: Volume) -> String { "\(directory)/\(volume.id)." }

    private func path(_ brick: Brick, _ volume: Volume) -> String {
        prefix(of: volume) + "\(brick.index)"
    }

    /// Replaces the file, so that a crawl that is already running cannot finish this request.
    func set(_ brick: Brick, of volume: Volume, delay: Duration = .zero) throws(FileError) {
        let set = volume.topology.subvolumes.first { $0.contains(brick) } ?? [brick]
        let fields = ["\(delay.components.seconds)"] + set.map { "\($0.index)" }
        logged("mkdir", directory, mkdir(directory, 0o700))
        try DurableFile.replace(
            path(brick, volume), with: Array(fields.joined(separator: " ").utf8))
    }

    func remove(_ brick: Brick, of volume: Volume) {
        logged("unlink", path(brick, volume), unlink(path(brick, volume)))
    }

    /// An unreadable mark counts as unfinished.
    func isUnfinished(_ brick: Brick, of volume: Volume) -> Bool {
        do {
            return try DurableFile.read(path(brick, volume), atMost: Self.bytesMax)?.isEmpty
                == false
        } catch { return true }
    }

    /// Whether the heal is unfinished, and has not been cancelled.
    func isAwaited(_ brick: Brick, of volume: Volume) -> Bool {
        SelfHealDaemon.isOn(volume) && isUnfinished(brick, of: volume)
    }

    /// Whether the heal is unfinished, and no crawl is working on it.
    func isInterrupted(_ brick: Brick, of volume: Volume) -> Bool {
        let descriptor = open(path(brick, volume), O_RDONLY | O_CLOEXEC)
        guard descriptor >= 0 else { return false }
        defer { close(descriptor) }
        return flock(descriptor, LOCK_EX | LOCK_NB) == 0 && lseek(descriptor, 0, SEEK_END) != 0
    }

    /// Whether the last crawl could not read or create some files.
    func hasFailed(_ brick: Brick, of volume: Volume) -> Bool {
        let bytes = try? DurableFile.read(path(brick, volume), atMost: Self.bytesMax)
        return String(decoding: bytes ?? [], as: UTF8.self).hasSuffix("failed")
    }

    var isEmpty: Bool { directoryEntries(directory)?.isEmpty ?? true }

    /// Removes the marks of finished and cancelled heals, and returns the volumes that still have
    /// marks. A mark of an unknown brick stays for ``HealLimits/unknownMarkSeconds``, because a
    /// restored store may not have that brick yet.
    func prune(_ volumes: [Volume], of peer: PeerID, now: Int = time(nil)) -> [Volume] {
        var unknown = Set((directoryEntries(directory) ?? []).map { "\(directory)/\($0)" })
        var marked: [Volume] = []
        for volume in volumes {
            let found = volume.bricks(of: peer).filter { unknown.remove(path($0, volume)) != nil }
            let ended = found.filter { !isAwaited($0, of: volume) }
            for brick in ended { remove(brick, of: volume) }
            if ended.count < found.count { marked.append(volume) }
        }
        for path in unknown {
            var status = stat()
            guard lstat(path, &status) == 0,
                status.st_size == 0 || now - status.st_mtim.tv_sec > HealLimits.unknownMarkSeconds
            else { continue }
            logged("unlink", path, unlink(path))
        }
        return marked
    }
}

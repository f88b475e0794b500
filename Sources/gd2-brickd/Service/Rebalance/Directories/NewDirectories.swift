import CoreFoundation
import Feature
import GD2Error
import Glibc
import GlusterModel
import Synchronization
import VolumeData

/// Marks the directories that clients create while a volume gets its second set. A client creates
/// unmarked directories until it has loaded the new volfile.
///
/// This polls the modification times of the buckets, whose number does not grow with the volume.
/// inotify would exhaust root's watches, and fanotify cannot watch a btrfs subvolume.
final class NewDirectories: Sendable {
    /// The progress on one brick.
    struct Sweep: Sendable {
        private var next = 0
        /// The modification time of each bucket when it was last read.
        private var seconds: [Int: Int] = [:]

        /// Returns the bucket that was reached.
        mutating func advance(on directories: BrickDirectories, for limit: Duration) throws -> Int {
            let deadline = ContinuousClock.now + limit
            let end = try directories.visitBuckets(from: next) { bucket in
                var status = stat()
                let isKnown = stat(directories.path(ofBucket: bucket), &status) == 0
                let modified = status.st_mtim.tv_sec
                if !isKnown || seconds[bucket] != modified {
                    // Another change within the same second would leave the time as it is.
                    let isSettled = abs(time(nil) - modified) > 1
                    try directories.forEach(in: bucket) {
                        if try $0.file.needsMark() { try $0.file.markAsMDS() }
                    }
                    seconds[bucket] = isSettled ? modified : nil
                }
                return ContinuousClock.now < deadline
            }
            next = end % MDSCalls.buckets
            return end
        }
    }

    private struct Watch: Sendable {
        var requested = ContinuousClock.now
        var swept = ContinuousClock.now
        var sweeps: [BrickID: Sweep] = [:]
    }

    private let watches = Mutex<[VolumeID: Watch]>([:])

    var reconciler: NodeReconciler {
        NodeReconciler(
            "new-directories", summary: "Prepares directories that are created during add-brick.",
            schedule: .afterChanges(RebalanceLimits.sweepPause), deadline: Limits.taskDeadline
        ) { node in
            let ids = self.watches.withLock { watches in
                watches = watches.filter { .now < $0.value.requested + RebalanceLimits.watchTime }
                return Array(watches.keys)
            }
            return ids.map { id in
                ReconcilerRun("volume \(id)") { try await self.sweepIfDue(id, node) }
            }
        }
    }

    /// Implements ``MDSCalls/markNew``.
    func watch(_ id: VolumeID, _ node: any NodeTools) async throws(GD2Error) -> Int {
        let bricks = try await RootHandlers.singleSetVolume(id, node).bricks(of: node.peer)
        watches.withLock { watches in
            var watch = watches[id] ?? Watch()
            watch.requested = .now
            for brick in bricks { watch.sweeps[brick.id] = watch.sweeps[brick.id] ?? Sweep() }
            watches[id] = watch
        }
        return try await sweep(id, node)
    }

    private func sweepIfDue(_ id: VolumeID, _ node: any NodeTools) async throws {
        guard let watch = watches.withLock({ $0[id] }),
            .now < watch.requested + RebalanceLimits.switchTime
                || .now > watch.swept + RebalanceLimits.lateSweepPause
        else { return }
        guard await node.volume(id)?.head.state == .started else {
            return watches.withLock { $0[id] = nil }
        }
        _ = try await sweep(id, node)
    }

    /// Throws only if no brick could be swept, because a replica may have a failed disk.
    private func sweep(_ id: VolumeID, _ node: any NodeTools) async throws(GD2Error) -> Int {
        defer { watches.withLock { $0[id]?.swept = .now } }
        let bricks = try await node.knownVolume(id).bricks(of: node.peer)
        var (ends, failure) = ([Int](), GD2Error?.none)
        for brick in bricks {
            guard let known = watches.withLock({ $0[id]?.sweeps[brick.id] }) else { continue }
            do {
                let (sweep, end) = try await BrickDirectories.with(brick.path) { directories in
                    var sweep = known
                    let limit = RebalanceLimits.diskTurn / bricks.count
                    let end = try sweep.advance(on: directories, for: limit)
                    return (sweep, end)
                }
                watches.withLock { $0[id]?.sweeps[brick.id] = sweep }
                ends.append(end)
            } catch { failure = error }
        }
        if ends.isEmpty, let failure { throw failure }
        return ends.min() ?? MDSCalls.buckets
    }
}

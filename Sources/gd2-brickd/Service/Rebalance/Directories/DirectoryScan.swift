import CoreFoundation
import Feature
import Glibc
import GlusterModel
import Synchronization
import VolumeData

/// Searches a brick for directories that an earlier add-brick has damaged or left unmarked. Every
/// set has every directory, so only a volume's first set is scanned.
struct DirectoryScan: Sendable {
    private static let scans = Mutex<[BrickID: DirectoryScan]>([:])
    private static let unmarked = Mutex<Set<VolumeID>>([])

    /// A new migration or topology starts the scan again.
    private var key = ""
    private var next = 0
    private var spent = Duration.zero
    private var due = ContinuousClock.now
    /// The GFIDs of some directories that DHT has reset.
    private(set) var reset: Set<String> = []
    private(set) var hasUnmarked = false
    /// Whether a walk can restore a directory that the last turn has found.
    private var canRestore = false
    private var walkDue = ContinuousClock.now
    private var walkRest = Duration.seconds(1)
    /// Whether the volume has grown or migrated recently, which is when DHT resets directories.
    private var hasNewRecords = false

    static func reconciler(startWalk: @escaping @Sendable (VolumeID) throws -> Void)
        -> NodeReconciler
    {
        NodeReconciler(
            "directory-scan",
            summary: "Searches for directories that have lost their owner and mode.",
            schedule: .every(.seconds(30)), deadline: Limits.taskDeadline
        ) { node in [ReconcilerRun { try await run(on: node, startWalk) }] }
    }

    static let handler = NodeHandler(MDSCalls.takeUnmarked) { _, _ in
        unmarked.withLock { ids in
            defer { ids = [] }
            return Array(ids)
        }
    }

    /// Returns the path of a directory that is still damaged. Blocks.
    static func resetDirectory(on brick: Brick) throws -> String? {
        let ids = scans.withLock { $0[brick.id]?.reset } ?? []
        guard !ids.isEmpty else { return nil }
        let directories = try BrickDirectories(brick.path)
        for id in ids.sorted() {
            if let found = try directories.directory(id), try isReset(found) { return found.path }
        }
        // Only a sample is kept, so there may be more.
        scans.withLock { $0[brick.id] = nil }
        return nil
    }

    mutating func advance(
        on directories: BrickDirectories, _ modes: SavedModes, until end: ContinuousClock.Instant
    )
        throws
    {
        let start = ContinuousClock.now
        (hasUnmarked, canRestore) = (false, false)
        next = try directories.visitBuckets(from: next) { bucket in
            try directories.forEach(in: bucket) { directory in
                if try modes.mayBeReset(directory) {
                    if reset.count < RebalanceLimits.resetSample, try Self.isReset(directory) {
                        reset.insert(directory.id)
                    }
                    if try modes.verdict(on: directory, of: directories) == .damaged {
                        canRestore = true
                    }
                }
                if let saved = ModeRecord(storedIn: directories.attributes(of: directory)),
                    abs(time(nil) - saved.takenSeconds) < RebalanceLimits.restoringSeconds
                {
                    hasNewRecords = true
                    try modes.refresh(saved, for: directory, of: directories)
                }
                if try directory.file.needsMark() { hasUnmarked = true }
            }
            return .now < end
        }
        spent += .now - start
    }

    /// A walk cannot restore a directory in split-brain, so repeated walks become rarer.
    mutating func claimWalk(at now: ContinuousClock.Instant) -> Bool {
        guard walkDue <= now else { return false }
        walkDue = now + walkRest
        walkRest = min(walkRest * 2, RebalanceLimits.repairRestMax)
        return true
    }

    private static func isReset(_ directory: BrickDirectories.Directory) throws -> Bool {
        let status = try directory.file.status()
        // Clients access shards as root, and cannot change their directory.
        return status.st_mode & 0o7777 == 0 && status.st_uid == 0 && status.st_gid == 0
            && !directory.holdsShards
    }

    private static func run(
        on node: any NodeTools, _ startWalk: @Sendable (VolumeID) throws -> Void
    ) async throws {
        var bricks: [(volume: Volume, brick: Brick)] = []
        for volume in await node.startedVolumes() where volume.head.snapshot == nil {
            let sets = volume.topology.subvolumes
            guard sets.count > 1 || volume.head.generation > 1,
                let brick = sets.first?.first(where: { $0.peer == node.peer })
            else { continue }
            bricks.append((volume, brick))
        }
        let ids = Set(bricks.map(\.brick.id))
        scans.withLock { $0 = $0.filter { ids.contains($0.key) } }
        let end = ContinuousClock.now + RebalanceLimits.diskTurn
        try await bricks.shuffled().tryEach { volume, brick in
            var scan = scans.withLock { $0[brick.id] } ?? DirectoryScan()
            let key = "\(volume.head.generation) \(ProcessPlan.key(RebalanceDaemon(), volume))"
            if scan.key != key {
                (scan.key, scan.next, scan.due) = (key, 0, .now)
                (scan.walkDue, scan.walkRest) = (.now, .seconds(1))
            }
            guard .now < end, scan.due <= .now,
                await node.onlineBricks(of: volume).contains(brick.index)
            else { return }
            scan = try await BrickDirectories.with(brick.path) { [scan] directories in
                var scan = scan
                try scan.advance(on: directories, SavedModes { volume.options[$0] }, until: end)
                return scan
            }
            if scan.hasUnmarked, volume.topology.subvolumes.count > 1 {
                unmarked.withLock { _ = $0.insert(volume.id) }
            }
            if scan.next == MDSCalls.buckets {
                let rest =
                    scan.hasNewRecords
                    ? RebalanceLimits.recentScanRestFactor : RebalanceLimits.scanRestFactor
                scan.due = .now + scan.spent * (rest * ids.count)
                (scan.next, scan.spent, scan.hasNewRecords) = (0, .zero, false)
            }
            let needsWalk = scan.canRestore && scan.claimWalk(at: .now)
            scans.withLock { $0[brick.id] = scan }
            if needsWalk { try startWalk(volume.id) }
        }
    }
}

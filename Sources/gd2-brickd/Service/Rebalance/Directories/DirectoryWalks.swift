import Feature
import GD2Error
import Glibc
import GlusterModel
import HostSystem
import Logging
import StoreMirror
import Synchronization
import VolumeData

/// Runs a ``DirectoryWalk`` after sets are added and before the rebalance process starts, and
/// restores ``PlainFiles`` after that process has ended. Pending work survives a restart.
final class DirectoryWalks: Sendable {
    /// The raw values end the names of the files that record pending work. A refill has no such
    /// file, because the emptied brick keeps its fill mark until the work is done.
    private enum Work: String { case walk, acls, files, refill }

    private struct Progress: Sendable {
        var work: Work
        /// A new task or topology starts the walk again.
        var key: String
        var position = DirectoryWalk.Position()
        var failures = 0
        var failure = ""
    }

    /// In a task's result, the path of a directory that the walk could not read.
    static let unreadableKey = "unreadable-directory"
    private static let progress = Mutex<[VolumeID: Progress]>([:])

    private let node: LocalNode
    /// The volumes that may have files in the state directory.
    private let recorded: Mutex<Set<VolumeID>>
    /// The bricks that each volume had when its last walk finished.
    private let walked = Mutex<[VolumeID: Set<BrickID>]>([:])
    /// The volumes that await a refill, and each volume's `startRequests` at its last one.
    private let refills = Mutex((wanted: Set<VolumeID>(), done: [VolumeID: Int]()))
    private let log: Logger

    init(_ node: LocalNode, log: Logger) {
        self.log = log
        self.node = node
        let directory = Self.directory(node)
        let names = logged("opendir", directory, DirectoryReader(directory))?.map(\.text) ?? []
        recorded = Mutex(Set(names.compactMap { VolumeID(String($0.prefix(36))) }))
    }

    var reconciler: NodeReconciler {
        NodeReconciler(
            "directory-walk", summary: "Creates directories and their ACLs on added bricks.",
            schedule: .afterChanges(RebalanceLimits.walkPause), deadline: .seconds(3_600)
        ) { _ in
            await self.due().map { listed, _ in
                ReconcilerRun(listed) {
                    // The previous run may have finished the work while this one was queued.
                    for (volume, work) in await self.due() where volume.id == listed.id {
                        try await self.run(work, on: volume)
                    }
                }
            }
        }
    }

    func hasWork() async -> Bool { await !due().isEmpty }

    /// Records that the ACLs and modes of a volume need correcting.
    func requestWalk(of id: VolumeID) throws(GD2Error) {
        mkdir(Self.directory(node), 0o700)
        do { try DurableFile.replace(Self.file(.acls, id, node), with: []) } catch {
            throw GD2Error(.unavailable, "\(error)")
        }
        recorded.withLock { _ = $0.insert(id) }
    }

    /// Implements ``MDSCalls/copyACLs``. `wake` starts the reconciler.
    func copyACLs(in id: VolumeID, wake: () -> Void) async throws(GD2Error) -> Bool {
        _ = try await node.knownVolume(id)
        try requestWalk(of: id)
        wake()
        return await waitBriefly { !Self.has(.acls, id, node) }
    }

    /// Implements ``MDSCalls/refill``.
    func refill(_ emptied: MDSCalls.Emptied, wake: () -> Void) async throws(GD2Error) -> Bool {
        let id = try await node.knownVolume(emptied.volume).id
        func isDone() -> Bool { refills.withLock { $0.done[id] == emptied.startRequests } }
        if isDone() { return true }
        refills.withLock { _ = $0.wanted.insert(id) }
        wake()
        return await waitBriefly(until: isDone)
    }

    private func waitBriefly(until isDone: () -> Bool) async -> Bool {
        let end = ContinuousClock.now + RebalanceLimits.aclWait
        while !isDone() {
            guard .now < end, await pause(RebalanceLimits.walkPause) else { return false }
        }
        return true
    }

    /// Returns the status of a migration whose process is not running because of this work.
    static func report(of volume: Volume, hasEnded: Bool, _ node: any NodeTools) -> RebalanceReport?
    {
        let known = progress.withLock { $0[volume.id] }.flatMap { $0.key == key(volume) ? $0 : nil }
        guard hasEnded ? has(.files, volume.id, node) : known?.work == .walk else { return nil }
        if let known, known.failures >= EarlierRuns.failuresMax {
            let step = hasEnded ? "restore the ACLs of moved files" : "visit all directories"
            return RebalanceReport(
                state: .failed, message: "cannot \(step) (\(known.failure)); retrying")
        }
        return RebalanceReport(
            state: .running,
            message: hasEnded
                ? "restoring the ACLs of moved files"
                : "creating directories on all bricks (\(known?.position.directories ?? 0) so far)")
    }

    private func due() async -> [(Volume, Work)] {
        let held = await node.supervisor.heldMigrations
        var due: [(Volume, Work)] = []
        let emptied = refills.withLock { $0.wanted }
        recorded.withLock { $0.formUnion(held.union(emptied)) }
        for id in recorded.withLock({ $0 }) {
            let cluster = await node.supervisor.cluster
            guard let volume = cluster.volumes[id] else {
                if cluster.freshness == .current, !cluster.unreadableVolumes.contains(id) {
                    for work in [Work.acls, .files] { unlink(Self.file(work, id, node)) }
                    refills.withLock { _ = $0.wanted.remove(id) }
                    forgetIfDone(id)
                }
                continue
            }
            guard volume.head.state == .started else { continue }
            if held.contains(id) {
                due.append((volume, .walk))
            } else if emptied.contains(id) {
                due.append((volume, .refill))
            } else if Self.has(.acls, id, node) {
                due.append((volume, .acls))
            } else if !Self.has(.files, id, node) {
                forgetIfDone(id)
            } else if await !isMigrating(volume) {
                due.append((volume, .files))
            }
        }
        return due
    }

    private func forgetIfDone(_ id: VolumeID) {
        Self.progress.withLock { $0[id] = nil }
        recorded.withLock { if !Self.has(.acls, id, node) { $0.remove(id) } }
    }

    private func isMigrating(_ volume: Volume) async -> Bool {
        // A stopped process still finishes the files that it is moving.
        if await node.supervisor.hasRebalanceProcess(volume.id) { return true }
        guard volume.topology.subvolumes.count > 1,
            RebalanceDaemon().task(of: volume)?.peers(of: volume.topology).contains(node.peer)
                == true
        else { return false }
        return await node.finishedTask(RebalanceDaemon.kind, of: volume) == nil
    }

    private func run(_ work: Work, on volume: Volume) async throws {
        let key = Self.key(volume) + (work == .refill ? " \(volume.head.startRequests)" : "")
        let start = Self.progress.withLock { all in
            let known = all[volume.id].flatMap { $0.key == key && $0.work == work ? $0 : nil }
            all[volume.id] = known ?? Progress(work: work, key: key)
            return known?.position ?? DirectoryWalk.Position()
        }
        // A migration that is stopped during its walk can leave a list of files.
        defer { recorded.withLock { _ = $0.insert(volume.id) } }
        do {
            let position = try await advance(work, on: volume, from: start)
            if position.isFinished { try await finish(work, on: volume, position) }
            // Another client's setattr may still be on its way.
            if position.isChecking, !start.isChecking, !position.isFinished {
                await pause(RebalanceLimits.checkDelay)
            }
            Self.progress.withLock {
                $0[volume.id] =
                    position.isFinished ? nil : Progress(work: work, key: key, position: position)
            }
        } catch {
            let failures = Self.progress.withLock { all in
                all[volume.id]?.failures += 1
                all[volume.id]?.failure = (error as? GD2Error)?.message ?? "\(error)"
                return all[volume.id]?.failures ?? 1
            }
            await pause(min(.seconds(failures), RebalanceLimits.walkRetryMax))
            throw error
        }
    }

    private func advance(_ work: Work, on volume: Volume, from start: DirectoryWalk.Position)
        async throws -> DirectoryWalk.Position
    {
        var mount = MountedVolume.mount(of: volume)
        mount.timeout = RebalanceLimits.walkWait
        mkdir(Self.directory(node), 0o700)
        let mounted = MountedVolume(volume)
        let files = PlainFiles(volume: mounted, list: Self.file(.files, volume.id, node))
        guard work != .files else {
            mount.options.append("--aux-gfid-mount")
            return .init(isFinished: try await node.run(PlainFiles.call, files, on: mount))
        }
        let movesFiles =
            work == .walk
            && RebalanceDaemon().task(of: volume)?.command != RebalanceCommand.fixLayout.rawValue
        let isCopied =
            work != .refill && !Self.has(.acls, volume.id, node)
            && walked.withLock { $0[volume.id] }?.isSuperset(of: volume.topology.bricks.map(\.id))
                == true
        var walk = DirectoryWalk(
            volume: mounted, bricks: try await readableBricks(of: volume), start: start,
            visitsAll: work != .acls, modes: isCopied ? nil : SavedModes { volume.options[$0] },
            plainFiles: movesFiles ? files : nil)
        for path in walk.bricks.values where work == .refill {
            let isFilled = try await BrickDirectories.with(path) { _ in
                FillMark(path).isSet == false
            }
            if isFilled { walk.survivors.insert(path) }
        }
        return try await node.run(DirectoryWalk.call, walk, on: mount)
    }

    /// The rest of a set covers a brick whose disk has failed.
    private func readableBricks(of volume: Volume) async throws -> [Int: BrickPath] {
        var bricks: [Int: BrickPath] = [:]
        for brick in volume.bricks(of: node.peer) {
            do {
                bricks[brick.index] = try await BrickDirectories.with(brick.path) { _ in brick.path
                }
            } catch { if volume.topology.layout == .distribute { throw error } }
        }
        return bricks
    }

    private func finish(_ work: Work, on volume: Volume, _ position: DirectoryWalk.Position)
        async throws
    {
        guard await node.volume(volume.id).map(Self.key) == Self.key(volume) else { return }
        unlink(Self.file(work == .files ? .files : .acls, volume.id, node))
        if work != .files {
            walked.withLock { $0[volume.id] = Set(volume.topology.bricks.map(\.id)) }
        }
        if work == .refill {
            if let path = position.unreadable {
                Self.progress.withLock { $0[volume.id]?.position = DirectoryWalk.Position() }
                throw GD2Error(
                    .unavailable, "cannot create directory \(path) on the new brick: I/O error")
            }
            refills.withLock {
                $0.wanted.remove(volume.id)
                $0.done[volume.id] = volume.head.startRequests
            }
        }
        for directory in position.doubtful {
            log.warning(
                "directory mode changed while the volume grew",
                metadata: ["volume": "\(volume.name)", "directory": "\(directory)"])
        }
        if work == .walk {
            try await node.supervisor.finishWalk(of: volume, unreadable: position.unreadable)
        }
    }

    /// Returns false if the task is cancelled.
    @discardableResult private func pause(_ time: Duration) async -> Bool {
        (try? await node.supervisor.host.sleep(for: time)) != nil
    }

    private static func key(_ volume: Volume) -> String {
        ProcessPlan.key(RebalanceDaemon(), volume)
    }

    private static func directory(_ node: any NodeTools) -> String {
        node.directories.state + "/migrations"
    }

    private static func file(_ work: Work, _ id: VolumeID, _ node: any NodeTools) -> String {
        "\(directory(node))/\(id).\(work.rawValue)"
    }

    private static func has(_ work: Work, _ id: VolumeID, _ node: any NodeTools) -> Bool {
        access(file(work, id, node), F_OK) == 0 || errno != ENOENT
    }
}

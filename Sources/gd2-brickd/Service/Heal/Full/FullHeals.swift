import EventLoops
import Feature
import GD2Error
import GlusterModel
import HostSystem
import Synchronization
import VolumeData

/// Starts a requested full heal, and starts it again until it has run to its end. GlusterFS forgets
/// a full heal when the self-heal daemon restarts or the crawl fails.
final class FullHeals: Sendable {
    var reconciler: NodeReconciler {
        NodeReconciler(
            "full-heal", summary: "Restarts a full heal that was interrupted.",
            schedule: .every(.seconds(30)), deadline: .seconds(60)
        ) { node in [ReconcilerRun { try await self.resume(on: node) }] }
    }

    private struct Restarts {
        var turns = Turns<VolumeID>()
        var hasFailed = false
    }

    /// Has only volumes with an unfinished full heal.
    private let restarts = Mutex<[VolumeID: Restarts]>([:])
    /// Keeps the task from removing a mark that a request has just replaced.
    private static let changing = Mutex(())

    /// Without the library, no crawl would ever clear its mark.
    static func requireGuard() throws(GD2Error) {
        guard PreloadLibrary.heal.path == nil else { return }
        throw GD2Error(
            .conflict,
            "preload/libgd2-heal.so is missing beside gd2-brickd; reinstall gd2 on this node")
    }

    /// A request that fails leaves no new marks.
    static func start(_ volume: Volume, sparing spared: Set<Int>, _ node: any NodeTools)
        async throws(GD2Error)
    {
        let crawled = volume.bricks(of: node.peer).filter { !spared.contains($0.index) }
        let new = try await withMarks(node) { marks throws(FileError) in
            let new = crawled.filter { !marks.isUnfinished($0, of: volume) }
            for brick in crawled { try marks.set(brick, of: volume) }
            return new
        }
        do { _ = try await HealHandlers.call(.full, volume, sparing: spared, node) } catch {
            try await withMarks(node) { marks in
                for brick in new { marks.remove(brick, of: volume) }
            }
            throw error
        }
    }

    /// Turning a volume's self-heal daemon off cancels its full heal.
    func resume(on node: any NodeTools) async throws(GD2Error) {
        guard try await !Self.withMarks(node, { $0.isEmpty }) else {
            return restarts.withLock { $0 = [:] }
        }
        let volumes = await node.managedVolumes()
        let marked = try await Self.withMarks(node) { $0.prune(volumes, of: node.peer) }
        restarts.withLock { all in all = all.filter { id, _ in marked.contains { $0.id == id } } }
        for volume in marked where volume.head.state == .started { try await resume(volume, node) }
        let failed = restarts.withLock { all in marked.first { all[$0.id]?.hasFailed == true } }
        guard let failed else { return }
        throw GD2Error(
            .unavailable,
            "the full heal of volume \(failed.name) could not read or create some files, and is "
                + "being repeated; see \(node.directories.logs)/glustershd-"
                + "\(failed.head.volfileName).log")
    }

    /// The crawl waits until clients have reconnected, because it also heals ``HeldWrites``.
    private func resume(_ volume: Volume, _ node: any NodeTools) async throws(GD2Error) {
        let local = volume.bricks(of: node.peer)
        let (interrupted, hasFailed) = try await Self.withMarks(node) { marks in
            let found = local.filter { marks.isInterrupted($0, of: volume) }
            return (found, found.contains { marks.hasFailed($0, of: volume) })
        }
        guard !interrupted.isEmpty else { return }
        let isTurn = restarts.withLock { all in
            if hasFailed { all[volume.id, default: Restarts()].hasFailed = true }
            return all[volume.id, default: Restarts()].turns.take(volume.id)
        }
        guard isTurn else { return }
        try await Self.withMarks(node) { marks throws(FileError) in
            for brick in interrupted {
                try marks.set(brick, of: volume, delay: HealLimits.reconnection)
            }
        }
        let others = Set(local.map(\.index)).subtracting(interrupted.map(\.index))
        // The request fails while the daemon or its brick is down. Only crawls need a back-off.
        if (try? await HealHandlers.call(.full, volume, sparing: others, node)) == nil {
            restarts.withLock { $0[volume.id]?.turns = Turns() }
        }
    }

    private static func withMarks<Value: Sendable>(
        _ node: any NodeTools,
        _ body: @escaping @Sendable (FullHealMarks) throws(FileError) -> Value
    ) async throws(GD2Error) -> Value {
        let marks = FullHealMarks(state: node.directories.state)
        let result = await blocking(within: HealLimits.examinationWait) {
            changing.withLock { _ in Result { () throws(FileError) in try body(marks) } }
        }
        switch result {
        case .success(let value): return value
        case .failure(let error):
            throw GD2Error(.unavailable, "cannot record the full heal: \(error)")
        case nil:
            throw GD2Error(.timedOut, "the disk of \(node.directories.state) does not respond")
        }
    }
}

import EventLoops
import Feature
import FoundationEssentials
import GD2Error
import GlusterModel
import NIOCore
import Synchronization
import VolumeData

/// Handles ``CopyCalls``.
enum CopyHandlers {
    static let all = [
        NodeHandler(CopyCalls.reports) { wanted, node throws(GD2Error) in
            let volume = try await volume(of: wanted, node)
            let online = await node.onlineBricks(of: volume)
            let deadline = ContinuousClock.now + HealLimits.examination
            let marks = FullHealMarks(state: node.directories.state)
            var reports: [Int: CopyReport] = [:]
            for brick in volume.bricks(of: node.peer) where wanted.indices.contains(brick.index) {
                var report =
                    await onDisk(of: brick.path) {
                        // A crawl can add entries, so its mark is read before the index.
                        let hasFullHeal = marks.isAwaited(brick, of: volume)
                        var reader = CopyReader(brick, of: volume, until: deadline)
                        var report = reader.report()
                        if hasFullHeal { report.hasFullHeal = true }
                        return report
                    } ?? CopyReport(failure: "its disk is not responding")
                report.isOnline = online.contains(brick.index)
                reports[brick.index] = report
            }
            return reports
        },
        NodeHandler(CopyCalls.unfilled) { includesStopped, node in
            var found: Set<BrickPath> = []
            for path in await includesStopped ? node.brickPaths() : startedPaths(on: node)
            where await onDisk(of: path, { FillMark(path).isSet }) == true {
                found.insert(path)
            }
            return found
        },
        NodeHandler(CopyCalls.markFilled) { wanted, node throws(GD2Error) in
            let volume = try await node.knownVolume(wanted.volume)
            for brick in volume.bricks(of: node.peer) where wanted.indices.contains(brick.index) {
                await onDisk(of: brick.path) { FillMark(brick.path).clear() }
            }
            return true
        },
        NodeHandler(NameCalls.page) { query, node throws(GD2Error) in
            let deadline = ContinuousClock.now + HealLimits.notesTime
            return try await read(query.brick, node) {
                $0.page(from: query.input, bytes: HealLimits.namePageBytes, until: deadline)
            }
        },
        NodeHandler(NameCalls.absent) { query, node throws(GD2Error) in
            try await read(query.brick, node) { $0.absent(query.input) }
        },
    ]

    private static func volume(of wanted: CopyCalls.Bricks, _ node: any NodeTools)
        async throws(GD2Error) -> Volume
    {
        let volume = try await node.knownVolume(wanted.volume)
        guard volume.head.generation >= wanted.generation ?? 0 else {
            throw GD2Error(
                .unavailable,
                "the brick's node has not received the latest change to the volume yet")
        }
        return volume
    }

    private static func read<Value: Sendable>(
        _ wanted: CopyCalls.Bricks, _ node: any NodeTools,
        _ body: @escaping @Sendable (BrickNames) -> Value?
    ) async throws(GD2Error) -> Value {
        let volume = try await volume(of: wanted, node)
        guard
            let path = volume.bricks(of: node.peer).first(where: { wanted.indices == [$0.index] })?
                .path,
            // The empty mount point of a missing disk would pass for a brick without files.
            case let value?? = await onDisk(
                of: path,
                { BrickDirectory(path: path).isMarked(volume.id) ? body(.init(path)) : nil })
        else { throw GD2Error(.unavailable, "the brick's disk is unreadable") }
        return value
    }

    private static func startedPaths(on node: any NodeTools) async -> [BrickPath] {
        await node.startedVolumes().flatMap { $0.bricks(of: node.peer).map(\.path) }
    }

    /// The bricks with a call that has exceeded its time limit and still holds a thread.
    private static let hung = Mutex<Set<BrickPath>>([])

    /// Returns nil if the disk does not respond. Returns immediately if an earlier call is still
    /// hung.
    @discardableResult
    static func onDisk<Value: Sendable>(
        of brick: BrickPath, _ body: @escaping @Sendable () -> Value
    ) async -> Value? {
        guard !hung.withLock({ $0.contains(brick) }) else { return nil }
        let call = Call()
        let value = await blocking(within: HealLimits.examinationWait) {
            defer {
                hung.withLock { hung in
                    call.hasEnded.store(true, ordering: .relaxed)
                    hung.remove(brick)
                }
            }
            return body()
        }
        hung.withLock { if !call.hasEnded.load(ordering: .relaxed) { $0.insert(brick) } }
        return value
    }

    private final class Call: Sendable { let hasEnded = Atomic(false) }
}

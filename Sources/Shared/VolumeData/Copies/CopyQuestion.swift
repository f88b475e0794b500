import EventLoops
import Feature
import GD2Error
import GlusterModel
import NIOCore
import Synchronization

/// What gd2-rest asks the nodes about the copies on their bricks.
enum CopyQuestion {
    struct Bricks: Hashable, Sendable, Codable {
        var volume: VolumeID
        var indices: Set<Int>
        /// In an earlier generation, an index may belong to a brick that has been replaced.
        var generation: Int?
    }

    /// By brick index.
    static let reports = NodeQuery<Bricks, [Int: CopyReport]>("copies.reports")
    /// The paths of the node's bricks that have a ``FillMark``. The argument is unused.
    static let unfilled = NodeQuery<Bool, Set<BrickPath>>("copies.unfilled")
    static let markFilled = NodeAction<Bricks, Bool>("copies.mark-filled", from: .ownNode)

    static let handlers = [
        NodeHandler(reports) { wanted, node throws(GD2Error) in
            let volume = try await node.knownVolume(wanted.volume)
            guard volume.head.generation >= wanted.generation ?? 0 else {
                throw GD2Error(.unavailable, "its node has not received the latest change yet")
            }
            let online = await node.onlineBricks(of: volume)
            let deadline = ContinuousClock.now + Limits.examination
            var reports: [Int: CopyReport] = [:]
            for brick in volume.bricks(of: node.peer) where wanted.indices.contains(brick.index) {
                var report =
                    await onDisk(of: brick.path) {
                        var reader = CopyReader(brick, of: volume, until: deadline)
                        return reader.report()
                    } ?? CopyReport(failure: "its disk does not respond")
                report.isOnline = online.contains(brick.index)
                reports[brick.index] = report
            }
            return reports
        },
        NodeHandler(unfilled) { _, node in
            var found: Set<BrickPath> = []
            for path in await node.brickPaths()
            where await onDisk(of: path, { FillMark(path).isSet }) == true {
                found.insert(path)
            }
            return found
        },
        NodeHandler(markFilled) { wanted, node throws(GD2Error) in
            let volume = try await node.knownVolume(wanted.volume)
            for brick in volume.bricks(of: node.peer) where wanted.indices.contains(brick.index) {
                await onDisk(of: brick.path) { FillMark(brick.path).clear() }
            }
            return true
        },
    ]

    /// The bricks with a call that has exceeded its time limit and still holds a thread.
    private static let hung = Mutex<Set<BrickPath>>([])

    /// Returns nil if the disk does not respond, and at once if an earlier call still hangs on it.
    @discardableResult
    static func onDisk<Value: Sendable>(
        of brick: BrickPath, _ body: @escaping @Sendable () -> Value
    ) async -> Value? {
        guard !hung.withLock({ $0.contains(brick) }) else { return nil }
        let call = Call()
        let value = await blocking(within: Limits.examinationWait) {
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

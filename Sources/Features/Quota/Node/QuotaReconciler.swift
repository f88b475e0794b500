import BrickFormat
import EventLoops
import Feature
import FeatureModel
import GD2Error
import GlusterModel
import HostSystem
import Synchronization

/// Ensures that each brick has been crawled and that its directories have the stored limits. A new
/// or wiped brick needs both.
final class QuotaReconciler: Sendable {
    var reconciler: NodeReconciler {
        .forEachVolume(
            "quota",
            summary: "Counts existing files toward quota usage and reapplies missing limits.",
            where: { self.isNeeded(by: $0) },
            run: { try await self.run(for: $0, on: $1) })
    }

    private enum Subject: Hashable {
        case crawl(VolumeID, Int)
        case limits(VolumeID)
    }

    private let turns = Mutex(Turns<Subject>())
    /// Each volume's generation and process IDs when its limits were last checked.
    private let states = Mutex<[VolumeID: [Int]]>([:])

    /// The maximum number of limits to apply per mount.
    private static let limitsAtOnce = 500

    func isNeeded(by volume: Volume) -> Bool { volume.hasQuotaXattrs }

    func run(for volume: Volume, on node: any NodeTools) async throws(GD2Error) {
        let unfinished = Set(await CrawlHandlers.unfinished(volume, node).map(\.index))
        for brick in volume.bricks(of: node.peer)
        where isTurn(.crawl(volume.id, brick.index), isWrong: unfinished.contains(brick.index)) {
            await attempt("start quota crawl", "\(brick.path)") {
                try await CrawlHandlers.begin(brick, volume, node)
            }
        }
        guard QuotaOption.isOn(volume) else { return }
        // A snapshot restore or a wiped disk involves a brick restart, which changes the PIDs.
        let pids = await node.processes(of: volume).map { Int($0.pid) }.sorted()
        let state = [volume.head.generation] + pids
        if states.withLock({ $0.updateValue(state, forKey: volume.id) }) != state {
            _ = isTurn(.limits(volume.id), isWrong: false)
        }
        guard isTurn(.limits(volume.id)) else { return }
        try await restoreLimits(of: volume, node)
    }

    private func isTurn(_ subject: Subject, isWrong: Bool = true) -> Bool {
        turns.withLock { $0.take(subject, isWrong: isWrong) }
    }

    func restoreLimits(of volume: Volume, _ node: any NodeTools) async throws(GD2Error) {
        let feature = QuotaLimits.feature
        guard let limits = try? await node.records(QuotaLimits.self, feature, of: volume),
            !limits.isEmpty
        else { return }
        let online = await node.onlineBricks(of: volume)
        let bricks = volume.bricks(of: node.peer).filter { online.contains($0.index) }
            .map { BrickDirectories($0.path) }
        let version = volume.quotaVersion
        let missing = await blocking(within: LimitHandlers.diskWait) {
            limits.filter { gfid, limits in
                bricks.contains { $0.bears(limits, gfid, version: version) == false }
            }
        }
        guard let missing, !missing.isEmpty else { return }
        let part = Dictionary(uniqueKeysWithValues: missing.prefix(Self.limitsAtOnce).map(\.self))
        let problems = try await LimitHandlers.apply(part, to: volume, node)
        if let problem = problems.values.min() {
            throw GD2Error(.unavailable, "cannot reapply quota limits to the bricks: \(problem)")
        }
    }
}

import Feature
import GD2Error
import GlusterModel
import Synchronization
import VolumeData

/// Starts a full heal of a dispersed set whose new brick is not being filled.
///
/// No index entry records that a dispersed brick is empty. The self-heal daemon checks the root
/// only when a brick connects (GlusterFS ec-heal.c, `ec_replace_heal`). If that check fails, or
/// finds equal versions, an index heal has nothing to do.
final class StalledFills: Sendable {
    private struct Progress {
        var entries: Int?
        var idleRuns = 0
        var turns = Turns<Bool>()
    }

    private let progress = Mutex<[BrickPath: Progress]>([:])

    func forget(except unfilled: Set<BrickPath>) {
        progress.withLock { all in all = all.filter { unfilled.contains($0.key) } }
    }

    /// `brick` is on this node and has a fill mark. `reports` are keyed by brick index.
    func check(
        _ brick: Brick, of volume: Volume, _ reports: [Int: CopyReport], _ core: any VolumeCore
    ) async throws(GD2Error) {
        guard SelfHealDaemon.isOn(volume), let own = Self.directories(reports[brick.index]),
            let set = volume.topology.subvolumes.first(where: { $0.contains(brick) })
        else { return }
        // A crawl finds only the names on its own brick.
        let sources = set.filter {
            reports[$0.index]?.fill == .filled
                && (Self.directories(reports[$0.index]) ?? own) != own
        }
        guard let source = sources.first else { return }
        let counts = await core.query(HealCalls.pending, volume.id, on: [source.peer])[source.peer]
        guard let entries = try counts?.get()[source.index]?.entries else { return }
        let isDue = progress.withLock { all in
            var seen = all[brick.path] ?? Progress()
            // Pending entries may be large files that are healing, so they get more time.
            seen.idleRuns = seen.entries == entries ? seen.idleRuns + 1 : 0
            let isStalled = seen.idleRuns >= (entries == 0 ? 1 : SurveyLimits.fillIdleRuns)
            let isDue = isStalled && seen.turns.take(true)
            seen.entries = entries
            all[brick.path] = seen
            return isDue
        }
        guard isDue else { return }
        var request = HealRequest(volume: volume.id, isFull: true)
        request.spared = volume.bricks(of: source.peer).map(\.index).filter { $0 != source.index }
        _ = try await core.perform(HealCalls.start, request, on: [source.peer])[source.peer]?.get()
    }

    /// The checksum of a dispersed brick's directories, or nil unless the brick is online.
    private static func directories(_ report: CopyReport?) -> UInt32? {
        guard let report, report.isOnline else { return nil }
        return report.versions?.dropFirst(CopyReport.directoryBucket).first
    }
}

import Feature
import GD2Error
import GlusterModel
import Synchronization
import VolumeData

/// Starts a full heal of a dispersed set whose new brick is not being filled.
///
/// No index entry records that a dispersed brick is empty. The self-heal daemon checks the root
/// only when a brick connects (GlusterFS ec-heal.c, `ec_replace_heal`). If that check fails, or
/// finds equal versions, an index heal has nothing to do. The same holds for the names that an
/// interrupted heal has left out (``NameCheck``).
final class StalledFills: Sendable {
    private struct Progress {
        var entries: Int?
        var idleRuns = 0
        var turns = Turns<Bool>()
        var names = NameCheck()
        /// The latest result of `names`, and how many runs have had it.
        var repeated = (state: NameCheck.State.unfinished, runs: 0)
    }

    private let progress = Mutex<[BrickPath: Progress]>([:])

    func forget(except unfilled: Set<BrickPath>) {
        progress.withLock { all in all = all.filter { unfilled.contains($0.key) } }
    }

    func nameChecks(of bricks: [Brick]) -> [Int: NameCheck] {
        progress.withLock { all in
            bricks.reduce(into: [:]) { $0[$1.index] = all[$1.path]?.names ?? NameCheck() }
        }
    }

    func keep(_ checks: [Int: NameCheck], of bricks: [Brick]) {
        progress.withLock { all in
            for brick in bricks {
                all[brick.path, default: Progress()].names = checks[brick.index] ?? NameCheck()
            }
        }
    }

    /// `brick` has the same versions as the rest of its set, so no heal is working on it.
    func healMissingNames(_ brick: Brick, of volume: Volume, _ core: any VolumeCore)
        async throws(GD2Error)
    {
        guard SelfHealDaemon.isOn(volume), var seen = progress.withLock({ $0[brick.path] }),
            case .missing(let path, let source) = seen.names.state
        else { return }
        let runs = seen.repeated.state == seen.names.state ? seen.repeated.runs + 1 : 0
        seen.repeated = (seen.names.state, runs)
        let isDue = runs > 0 && seen.turns.take(false)
        progress.withLock { $0[brick.path] = seen }
        if isDue { try await Self.healFully(from: source, of: volume, core) }
        guard runs >= SurveyLimits.fillIdleRuns else { return }
        throw GD2Error(
            .conflict,
            "new brick \(core.name(of: brick)) is still missing \(path.debugDescription), although "
                + "a full heal was started; if this persists, read that file on a mount, or delete "
                + "it there if it is damaged")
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
        if isDue { try await Self.healFully(from: source, of: volume, core) }
    }

    private static func healFully(from source: Brick, of volume: Volume, _ core: any VolumeCore)
        async throws(GD2Error)
    {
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

import Feature
import FeatureModel
import GD2Error
import GlusterModel

/// The checks of restores and drills that need the bricks.
extension BackupStep {
    /// Bricks exempt a mount with `--no-root-squash` from `storage.reserve` (volume.py). That mount
    /// cannot measure them either: statfs(2) returns the sum of all sets, or the quota.
    func stopAtReserve() async throws(GD2Error) -> BackupOutcome? {
        guard run.stop == nil, run.restore?.isPrepared == true, run.deferredOutcome == nil,
            let volume = try await volume(),
            QuotaOption.isOn(volume) || BackupSpec.Mount(volume, of: volume).isSquashed == true
        else { return nil }
        let bricks = volume.topology.bricks
        let answers = await core.query(
            BackupCalls.fullBricks, volume.id, on: Set(bricks.map(\.peer)))
        // A restore must also work while a replica's node is down.
        let lists: [[Int]] = answers.values.compactMap { try? $0.get() }
        let full = Set(lists.joined())
        guard let brick = bricks.first(where: { full.contains($0.index) }) else { return nil }
        return failure(
            "brick \(core.name(of: brick)) is full except for its storage.reserve",
            next: "free some space on the brick, or lower storage.reserve")
    }

    /// Fails a drill if a brick confirms that a suspect is older than the backup. A mount shows
    /// times from the clients' clocks, so a new file can look old.
    func confirmingSuspects(of report: BackupReport) async throws(GD2Error) -> BackupReport {
        guard let suspects = report.drill?.suspects, let volume = try await volume() else {
            return report
        }
        let age = runner.now &- suspects.backup.seconds &+ BackupLimits.tallyMarginSeconds
        let query = PathAges(volume: volume.id, paths: suspects.paths, ageSeconds: age)
        let peers = Set(volume.topology.bricks.map(\.peer))
        let answers = await core.query(BackupCalls.oldPaths, query, on: peers)
        let lists: [[String]] = answers.values.compactMap { try? $0.get() }
        let old = Set(lists.joined())
        var result = report
        if let path = old.min() {
            let files = old.count == 1 ? "1 file" : "\(old.count) files"
            result.state = .failed
            result.text =
                "backup \(suspects.id) is missing at least \(files) that the volume already had, "
                + "such as \(String(path.prefix(200)).debugDescription)"
            result.next = "create a new backup, then test it with glustercli backup drill"
            result.drill?.incompleteRun = suspects.backup.run
        } else if lists.count < peers.count {
            result.text +=
                "; files may be missing from the backup, but a node did not report their age"
        }
        return result
    }
}

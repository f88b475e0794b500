import Feature
import FeatureModel
import Formats
import GD2Error
import GlusterModel

/// Checks the copies and thin pools of the volumes that have snapshots.
enum SnapshotHealth {
    static let healthCheck = HealthCheck(
        "snapshots", codes: ["SNAPSHOT_INCOMPLETE", "THIN_POOL_FILLS"],
        examine: SnapshotHealth.examine)

    @Sendable static func examine(_ core: any VolumeCore) async throws(GD2Error) -> [FeatureFinding]
    {
        let names = try await core.takenNames(Snapshot.feature)
        guard !names.isEmpty else { return [] }
        let owners = Set(names.values)
        let volumes = try await core.volumes()
        return await volumes.filter { owners.contains($0.id) }.gather { await examine($0, core) }
    }

    private static func examine(_ volume: Volume, _ core: any VolumeCore) async -> [FeatureFinding]
    {
        let online = core.reportedOnline(of: volume)
        let started = volume.topology.bricks.filter(volume.isUp)
        // A node that runs none of its bricks is reported in a separate finding.
        let down = Set(started.map(\.peer))
            .subtracting(started.filter { online.contains($0.id) }.map(\.peer))
        let list = "glustercli snapshot list \(volume.name)"
        var findings: [FeatureFinding] = []
        do throws(GD2Error) {
            let snapshots = try await SnapshotCatalog(core: core).snapshots(of: volume)
            let disks = snapshots.values.compactMap(\.disks).flatMap(\.values)
            if disks.contains(where: { !$0.isZFS }),
                let pools = await PoolHealth.finding(of: volume, skipping: down, core)
            {
                findings.append(pools)
            }
            let incomplete = try await MissingCopies.find(in: snapshots, skipping: down, core)
            if let found = finding(incomplete, snapshots, of: volume, online: online) {
                findings.append(found)
            }
            let failures = incomplete.values.compactMap { $0.failure }
            if let failure = failures.min(by: { $0.node < $1.node }) {
                findings.append(
                    FeatureFinding.notChecked(
                        "the snapshot data", of: volume.name, on: failure.node,
                        cause: failure.cause, command: list
                    ).with(CheckGap(hiding: ["SNAPSHOT_INCOMPLETE"])))
            }
        } catch {
            findings.append(
                FeatureFinding.notChecked(
                    "the volume's snapshots", of: volume.name, on: nil, cause: error.message,
                    command: list))
        }
        if !down.isEmpty { findings.append(FeatureFinding.skipped(volume.name)) }
        return findings
    }

    private static func finding(
        _ incomplete: [String: MissingCopies], _ snapshots: [String: Snapshot], of volume: Volume,
        online: Set<BrickID>
    ) -> FeatureFinding? {
        let sorted = incomplete.filter { !$0.value.gone.isEmpty }.sorted { $0.key < $1.key }
        guard let (name, missing) = sorted.first(where: \.value.isLost) ?? sorted.first
        else { return nil }
        let more = sorted.count > 1 ? "; \(sorted.count) snapshots are affected" : ""
        var finding = FeatureFinding(
            code: "SNAPSHOT_INCOMPLETE", isError: missing.isLost, volume: volume.name,
            why: "in snapshot \(name), \(missing.warning)\(more)",
            next: "find the missing disk or node and bring it back online",
            command: "glustercli snapshot status \(name.shellWord)")
        // The disk of an offline brick may only be unmounted.
        let offline = volume.topology.bricks.filter { !online.contains($0.id) }
        let lost = missing.gone.filter { brick in
            !offline.contains { $0.peer == brick.peer && $0.path == brick.path }
        }
        if let snapshot = snapshots[name], snapshot.blockers(among: { lost.contains($0) }) != nil {
            let hasData = snapshot.topology.bricks.contains { !$0.isArbiter && !lost.contains($0) }
            // A brick of a disperse set has only fragments of files.
            if hasData, snapshot.topology.layout.sizeFactor == 1 {
                finding.next =
                    "if you cannot reattach the original disks, copy the files that you need from "
                    + "the remaining bricks, which may be incomplete. To locate them, run"
                return finding
            }
            finding.next = "if you cannot reattach the original disks, delete the snapshot"
            finding.command = "glustercli snapshot delete \(name.shellWord)"
        } else if !lost.isEmpty, lost.count == missing.gone.count {
            finding.next =
                "snapshot \(name) is still readable but has lost redundancy. Take a new snapshot "
                + "to replace it. For details, run"
        }
        return finding
    }
}

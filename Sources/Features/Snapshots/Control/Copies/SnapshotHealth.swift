import Feature
import FeatureModel
import GD2Error
import GlusterModel

/// Checks the copies and thin pools of the volumes that have snapshots.
enum SnapshotHealth {
    static func examine(_ core: any VolumeCore) async -> [FeatureFinding] {
        // An unreachable store is reported in a separate finding.
        guard let volumes = try? await core.volumes(),
            let owners = try? await Set(core.takenNames(Snapshot.feature).values)
        else { return [] }
        return await volumes.filter { owners.contains($0.id) }.gather { await examine($0, core) }
    }

    private static func examine(_ volume: Volume, _ core: any VolumeCore) async -> [FeatureFinding]
    {
        do {
            let snapshots = try await SnapshotCatalog(core: core).snapshots(of: volume)
            var findings: [FeatureFinding] = []
            if snapshots.values.contains(where: { $0.disks?.values.contains { !$0.isZFS } == true }
            ),
                let pools = await PoolHealth.finding(of: volume, core)
            {
                findings.append(pools)
            }
            let incomplete = try await MissingCopies.find(in: snapshots, core).sorted {
                $0.key < $1.key
            }
            guard let (name, missing) = incomplete.first(where: \.value.isLost) ?? incomplete.first
            else { return findings }
            let more = incomplete.count > 1 ? "; \(incomplete.count) snapshots are affected" : ""
            let why = "in snapshot \(name), \(missing.warning)\(more)"
            return findings + [finding(volume, why, isError: missing.isLost)]
        } catch {
            return [finding(volume, "cannot check its snapshots: \(error.message)", isError: false)]
        }
    }

    private static func finding(_ volume: Volume, _ why: String, isError: Bool) -> FeatureFinding {
        FeatureFinding(
            code: "SNAPSHOT_INCOMPLETE", isError: isError, volume: volume.name, why: why,
            next: "bring the missing disk or node back online, "
                + "or take a new snapshot and delete the incomplete ones",
            command: "glustercli snapshot list \(volume.name)")
    }
}

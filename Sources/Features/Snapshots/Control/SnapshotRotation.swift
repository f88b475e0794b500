import Feature
import FeatureAPI
import FeatureModel
import GD2Error
import GlusterModel

/// Keeps only the newest of the timestamped snapshots that share a name.
struct SnapshotRotation {
    let volume: Volume
    let core: any VolumeCore
    private let name: String
    private let keep: Int

    /// Returns nil if the request keeps all snapshots.
    init?(_ spec: SnapCreateReq, of volume: Volume, _ core: any VolumeCore) throws(GD2Error) {
        guard let keep = spec.keep else { return nil }
        guard spec.hasTimestamp == true else {
            throw GD2Error(
                .invalid,
                "--keep applies only to timestamped snapshots; add --timestamp")
        }
        guard (1...SnapshotCreation.perVolumeMax).contains(keep) else {
            throw GD2Error(
                .invalid,
                "invalid --keep \(keep): expected a number from 1 to "
                    + "\(SnapshotCreation.perVolumeMax)"
            )
        }
        self.volume = volume
        self.core = core
        self.keep = keep
        name = spec.name
    }

    /// Returns the snapshots over the limit, oldest first. The new snapshot is always kept, even if
    /// a clock was set back.
    func old(beside new: VolumeName) async throws(GD2Error) -> [(VolumeName, Snapshot)] {
        let others = try await SnapshotCatalog(core: core).snapshots(of: volume)
            .filter { isTimed($0.key) && $0.key != "\(new)" }
            .sorted { ($0.value.takenMs, $0.key) < ($1.value.takenMs, $1.key) }
        var old: [(VolumeName, Snapshot)] = []
        for (name, snapshot) in others.prefix(max(0, others.count + 1 - keep)) {
            old.append((try Snapshot.name(name), snapshot))
        }
        return old
    }

    private func isTimed(_ other: String) -> Bool {
        guard other.hasPrefix(name) else { return false }
        let suffix = other.dropFirst(name.count)
        return suffix.map { $0.isNumber ? "0" : $0 } == Array("_GMT_0000_00_00_00_00_00")
    }

    func deleteOld(after taken: VolumeName, for call: RouteCall) async throws(GD2Error) {
        for (name, snapshot) in try await old(beside: taken) {
            do { try await SnapshotChange(snapshot, name, core).delete(for: call) } catch {
                throw GD2Error(
                    error.code,
                    "snapshot \(taken) was created, but older snapshot \(name) could not be "
                        + "deleted: \(error.message)", fields: error.fields
                )
            }
        }
    }
}

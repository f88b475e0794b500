import Feature
import FeatureAPI
import FeatureModel
import GD2Error
import GlusterModel

/// Snapshots that are taken again and again under one name, with the time added. The newest are
/// kept.
struct SnapshotRotation {
    let volume: Volume
    let core: any VolumeCore
    private let name: String
    private let keep: Int

    /// Nil: all are kept.
    init?(_ wish: SnapCreateReq, of volume: Volume, _ core: any VolumeCore) throws(GD2Error) {
        guard let keep = wish.keep else { return nil }
        guard wish.hasTimestamp == true else {
            throw GD2Error(
                .invalid,
                "only snapshots with the time in their names can be limited: add --timestamp")
        }
        guard (1...SnapshotCreation.perVolumeMax).contains(keep) else {
            throw GD2Error(
                .invalid, "\(keep) snapshots cannot be kept: 1 to \(SnapshotCreation.perVolumeMax)")
        }
        self.volume = volume
        self.core = core
        self.keep = keep
        name = wish.name
    }

    /// Those over the limit beside the new one, which stays even if a clock was set back; the
    /// oldest first.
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
                    "snapshot \(taken) is taken, but \(name) could not be deleted: \(error.message)"
                )
            }
        }
    }
}

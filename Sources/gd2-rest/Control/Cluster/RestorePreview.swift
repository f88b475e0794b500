import GlusterModel
import StoreAPI
import StoreMirror

/// Predicts what the restore of a store snapshot does to the current volumes.
enum RestorePreview {
    /// Applies to every new epoch (docs/operators/recovery.md).
    static let workNotes = [
        "unfinished work would not resume until you start it again: rebalances, brick removals, "
            + "moves between devices, backup jobs, geo-replication failbacks and rollouts",
        "schedules, retention, automatic repair, brick restarts and other geo-replication "
            + "sessions would follow the restored settings, even if you changed them later",
        "snapshots, quota limits and block volumes that are newer than the restored store would "
            + "no longer be listed, although their data stays on the disks",
        "exports, networks, users and auth.default-allow would return to their saved settings, so "
            + "deleted users and revoked tokens could work again; repeat any later user delete, "
            + "user token revoke or other change that restricted access",
    ]

    /// `saved` holds the snapshot's volumes, and is nil if gd2-store did not return them.
    static func notes(restoring saved: [SnapshotVolume]?, over state: ClusterState) -> [String] {
        var notes: [String] = []
        if saved == nil || state.identity == nil || !state.unreadableVolumes.isEmpty {
            notes.append(
                "cannot compare every volume with the snapshot; after the restore, run "
                    + "glustercli doctor to check for stopped volumes")
        }
        guard let saved else { return notes }
        let restored = Dictionary(saved.map { ($0.id, $0) }) { first, _ in first }
        for volume in state.volumes.values.sorted(by: { $0.name < $1.name }) {
            guard volume.head.snapshot == nil,
                let change = change(from: restored[volume.id], to: SnapshotVolume(volume))
            else { continue }
            notes.append(
                "restoring the store may stop volume \(volume.name), because \(change) after "
                    + "the store snapshot was taken; if the volume stops, "
                    + "run glustercli volume attach \(volume.name)")
        }
        return notes
    }

    /// Follows the rule by which gd2-brickd stops a volume (`supersedes` in FormerVolumes.swift).
    private static func change(from old: SnapshotVolume?, to new: SnapshotVolume) -> String? {
        guard let old else { return "the volume was created" }
        if old.generation > new.generation { return nil }
        if old.bricks != new.bricks { return "its brick list changed" }
        if old.volfileName != new.volfileName { return "it was restored under another name" }
        if let before = old.accessRules, let now = new.accessRules,
            !before.widerKeys(than: now).isEmpty
        {
            return "access to it was restricted"
        }
        return new.isSharded && !old.isSharded ? "sharding was enabled" : nil
    }
}

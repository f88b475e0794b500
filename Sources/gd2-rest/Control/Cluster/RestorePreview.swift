import GlusterModel
import StoreAPI
import StoreMirror

/// Predicts which volumes gd2-brickd will stop after a snapshot of the store is restored
/// (docs/internals/bricks.md). Compares revisions without opening the snapshot.
struct RestorePreview {
    /// Applies to every new epoch (docs/operators/recovery.md).
    static let workNotes = [
        "unfinished work would not resume until you start it again: rebalances, brick removals, "
            + "moves between devices, backup jobs, geo-replication failbacks and rollouts",
        "schedules, retention, automatic repair, brick restarts and other geo-replication "
            + "sessions would follow the restored settings, even if you changed them later",
    ]

    private let epoch: Epoch
    private let revision: Int64

    /// Returns nil unless the file name has the form `EPOCH-REVISION-TIME.db`.
    init?(snapshot: String) {
        let numbers = snapshot.split(separator: "/").last?.split(separator: "-") ?? []
        guard numbers.count == 3, let epoch = UInt64(numbers[0]), let revision = Int64(numbers[1])
        else { return nil }
        (self.epoch, self.revision) = (Epoch(epoch), revision)
    }

    func notes(_ state: ClusterState, _ view: MirrorView) -> [String] {
        let unknown = "after the restore, run glustercli doctor to check for stopped volumes"
        guard let identity = view.identity else {
            return [
                "cannot predict which volumes the restore would stop: this node has no copy of "
                    + "the current cluster configuration; \(unknown)"
            ]
        }
        let volumes = state.volumes.values.filter { $0.head.snapshot == nil }
        let notes = volumes.sorted { $0.name < $1.name }.compactMap { volume in
            change(of: volume, view, identity.keys).map {
                "restoring the store may stop volume \(volume.name), because \($0) after "
                    + "the store snapshot was taken; if the volume stops, "
                    + "run glustercli volume attach \(volume.name)"
            }
        }
        // Revision numbers are reused after a restore, so a later change can have a lower revision
        // than the snapshot.
        guard identity.epoch != epoch else { return notes }
        return notes + [
            "the restore may stop volumes that are not listed here, because the snapshot is "
                + "older than the last restore or recovery and cannot be compared fully; "
                + "\(unknown)"
        ]
    }

    private func change(of volume: Volume, _ view: MirrorView, _ keys: StoreKeys) -> String? {
        let head = view.values[keys.volumeHead(volume.id)]
        let layout = view.values[keys.generationLayout(volume.id, volume.head.generation)]
        let options = view.values[keys.volumeOptions(volume.id)]
        if head?.createRevision ?? 0 > revision { return "the volume was created" }
        if layout?.modRevision ?? 0 > revision { return "its brick list changed" }
        if volume.options["features.shard"] == "on", options?.modRevision ?? 0 > revision {
            return "it is sharded and its options changed"
        }
        return nil
    }
}

import GlusterModel
import StoreMirror
import Synchronization

/// Caches the sorted list of volumes, which most background tasks read on every run.
final class SortedVolumes: Sendable {
    private struct Known {
        var table = SharedTable<VolumeID, Volume>()
        var list: [Volume] = []
    }

    private let known = Mutex(Known())

    /// Omits the volumes that serve snapshots.
    func list(in state: ClusterState) -> [Volume] {
        known.withLock { known -> [Volume] in
            // The comparison skips the storage that both tables share.
            if known.table != state.volumes {
                known.list = state.volumes.values.filter { $0.head.snapshot == nil }.sortedByName()
            }
            known.table = state.volumes
            return known.list
        }
    }
}

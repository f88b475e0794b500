import GlusterModel
import StoreMirror
import Synchronization

/// Caches the sorted lists of volumes, which most background tasks read on every run.
final class SortedVolumes: Sendable {
    private struct Known {
        var table = SharedTable<VolumeID, Volume>()
        var all: [Volume] = []
        var started: [Volume] = []
    }

    private let known = Mutex(Known())

    /// Omits the volumes that serve snapshots.
    func list(in state: ClusterState, onlyStarted: Bool = false) -> [Volume] {
        known.withLock { known -> [Volume] in
            // The comparison skips the storage that both tables share.
            if known.table != state.volumes {
                known.all = state.volumes.values.filter { $0.head.snapshot == nil }.sortedByName()
                known.started = known.all.filter { $0.head.state == .started }
            }
            known.table = state.volumes
            return onlyStarted ? known.started : known.all
        }
    }
}

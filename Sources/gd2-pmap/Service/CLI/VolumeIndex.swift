import GlusterModel
import StoreAPI
import StoreMirror

/// The volumes of one revision, sorted by name. `volume info all` makes one call per volume, so a
/// scan in each call would take quadratic time.
struct VolumeIndex {
    let volumes: [Volume]
    private let identity: StoreIdentity?
    private let revision: Int64

    init(_ cluster: ClusterState) {
        volumes = cluster.volumes.values.sorted { $0.name < $1.name }
        identity = cluster.identity
        revision = cluster.revision
    }

    func describes(_ cluster: ClusterState) -> Bool {
        identity == cluster.identity && revision == cluster.revision
    }

    /// `name` need not exist, because a volume can be deleted during a listing.
    func volumes(after name: String?) -> ArraySlice<Volume> {
        guard let name else { return volumes[...] }
        var (low, high) = (0, volumes.count)
        while low < high {
            let middle = (low + high) / 2
            if volumes[middle].name.description <= name { low = middle + 1 } else { high = middle }
        }
        return volumes[low...]
    }
}

package import Feature
package import GlusterModel
import StoreSchema

extension Feature {
    /// Implements `cluster.enable-shared-storage`.
    package static let sharedStorage = Feature(name: "shared-storage", gate: .sharedStorage)
}

extension FeatureGate {
    /// Older versions would not mount the volume, and would let any client mount it.
    static let sharedStorage = FeatureGate("shared-storage", schema: 4)
}

package enum SharedStorageCalls {
    /// The path of the node's brick.
    package static let brickPath = NodeQuery<Bool, String>("shared-storage.brick-path")
    /// Renames the brick directory if it has files of a deleted volume.
    package static let prepare = NodeAction<Bool, Bool>("shared-storage.prepare")
    package static let mount = NodeAction<VolumeID, Bool>("shared-storage.mount")

    /// GlusterFS's tools have this path built in (extras/snap_scheduler/snap_scheduler.py).
    package static let mountPoint = "/run/gluster/shared_storage"
}

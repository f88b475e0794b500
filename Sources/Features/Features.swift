import Bitrot
import BlockVolumes
import BrickDetails
import Devices
public import Feature
import GeoReplication
import GlusterdImport
import Hooks
import Locks
import Profile
import Quota
import Reattach
import Rollout
import Snapshots
import Statedump
public import StoreSchema
import VolumeData

/// The features of this build, which every daemon loads.
public enum Features {
    public static let all: [Feature] =
        BuiltIn.parts + [
            .bitrot, .profile, .statedump, .brickDetails,
            .glusterdImport, .quota, .snapshots, .geoReplication, .locks, .hooks, .devices,
            .blockVolumes, .rollout, .reattach,
        ]

    /// This build, with what may stand in the store because of them.
    public static let build: SuiteBuild = {
        var build = SuiteBuild.current
        build.gates += all.compactMap(\.gate)
        return build
    }()
}

public import Feature
public import StoreSchema
import VolumeData

/// The features of this build, which every daemon loads.
public enum Features {
    public static let all: [Feature] =
        BuiltIn.features + [
            .bitrot, .profile, .statedump, .brickDetails, .glusterdImport, .quota, .snapshots,
            .geoReplication, .locks, .hooks, .devices, .blockVolumes, .rollout, .reattach,
            .glusterTools, .sharedStorage, .gfproxy, .repair, .exports, .backups, .nodeReplacement,
            .salvage,
        ]

    /// This build, with the gates of all features.
    public static let build: SuiteBuild = {
        var build = SuiteBuild.current
        build.gates += all.compactMap(\.gate)
        return build
    }()
}

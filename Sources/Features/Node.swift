public import Feature

extension NodePart {
    /// The parts that gd2-brickd loads. Their observers run in this order.
    public static let features: [NodePart] = [
        .bitrot, .profile, .statedump, .brickDetails, .glusterdImport, .quota, .snapshots,
        .geoReplication, .locks, .hooks, .devices, .blockVolumes, .rollout, .glusterTools,
        .sharedStorage, .exports, .backups, .nodeReplacement,
    ]
}

public import Feature

extension ControlPart {
    /// The parts that gd2-rest loads. Their admission checks run in this order.
    public static let features: [ControlPart] = [
        .bitrot, .profile, .statedump, .brickDetails, .glusterdImport, .quota, .snapshots,
        .geoReplication, .locks, .devices, .blockVolumes, .rollout, .reattach, .glusterTools,
        .sharedStorage, .repair, .exports, .backups, .nodeReplacement, .salvage,
    ]
}

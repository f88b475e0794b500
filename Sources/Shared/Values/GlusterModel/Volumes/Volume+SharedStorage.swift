/// The volume that holds the cluster's own files, such as snap_scheduler.py's cron jobs.
public enum SharedStorage {
    public static let volumeName = "gluster_shared_storage"
    /// This cluster option is not stored. It is enabled while ``Volume/isSharedStorage`` is true
    /// for a volume, so the two cannot disagree.
    public static let optionKey = "cluster.enable-shared-storage"
    /// The metadata that marks the volume as created by this option, and not by hand.
    public static let metadataKey = "shared-storage"
}

extension Volume {
    /// Whether every node keeps the volume mounted, and only root on a node may mount it. glusterd
    /// restricts any volume of this name (glusterd-volgen.c, `generate_client_volfiles`), but that
    /// would disconnect the clients of a volume that was created by hand.
    public var isSharedStorage: Bool {
        name.description == SharedStorage.volumeName
            && head.metadata[SharedStorage.metadataKey] == "enable"
    }
}

extension BrickPath {
    /// Whether GlusterFS keeps its own data under this name in the root of a brick. Users may
    /// create other names with the same prefix, such as `.glusterfs-backup`.
    public static func isGlusterMetadata(_ name: String) -> Bool {
        // AFR appends the volume ID (GlusterFS xlators/cluster/afr/src/afr.c,
        // `afr_handle_anon_inode_options`).
        let prefix = ".glusterfs-anonymous-inode-"
        return name == ".glusterfs"
            || name.hasPrefix(prefix) && VolumeID(String(name.dropFirst(prefix.count))) != nil
    }
}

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

extension BrickPath {
    /// The attribute on the root of a new brick until the rest of its set has recorded that the
    /// brick is empty.
    public static let emptyAttribute = "trusted.gd2.empty-for"
    /// The file in `.glusterfs` of a new brick until its first heal has finished. An attribute
    /// would not do, because the heal replaces the attributes of the root.
    public static let unfilledName = "gd2-unfilled"

    public var unfilledFile: String { "\(self)/.glusterfs/\(Self.unfilledName)" }
}

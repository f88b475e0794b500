extension OptionSpecials {
    /// Descriptions of options that no xlator describes: switches for volgen, and daemon options.
    static let descriptions: [String: String] = [
        "auth.allow":
            "Clients that may connect to the bricks. The root user on a cluster node can "
            + "always connect.",
        "auth.reject": "Clients that are denied access to the bricks. Overrides auth.allow.",
        "auth.default-allow":
            "The auth.allow of new volumes, or none to admit only the nodes. "
            + "Existing volumes do not change.",
        "auth.networks":
            "Comma-separated names of the networks from which clients may mount the volume.",
        "client.ssl": "Whether clients connect to the bricks with TLS. Must match server.ssl.",
        "server.ssl": "Whether bricks use TLS for client connections. Must match client.ssl.",
        "performance.write-behind":
            "Whether clients buffer writes and acknowledge them before the bricks do.",
        "performance.read-ahead": "Whether clients read ahead during sequential file reads.",
        "performance.readdir-ahead": "Whether clients read ahead when listing directories.",
        "performance.io-cache": "Whether clients cache the file data that they read.",
        "performance.open-behind":
            "Whether clients delay opening a file on the bricks until it is read or written.",
        "performance.quick-read":
            "Whether clients fetch small files during lookup and cache them.",
        "performance.nl-cache": "Whether clients cache lookups of names that do not exist.",
        "performance.stat-prefetch":
            "Whether clients cache file metadata and extended attributes.",
        "performance.client-io-threads":
            "Whether clients use a thread pool to process requests in parallel.",
        "performance.qr-cache-timeout":
            "How long, in seconds, quick-read caches a file before revalidating it "
            + "with the bricks.",
        "transport.listen-backlog": "Maximum number of pending connections to a brick.",
        "features.uss":
            "Whether users can browse the volume's active snapshots in a hidden directory.",
        "features.snapshot-directory":
            "The name of the directory in which users see snapshots (features.uss).",
        "network.compression":
            "Whether clients and bricks compress their traffic. Not supported by gd2.",
        "config.gfproxyd":
            "Whether the nodes run gfproxyd, which runs the client-side xlators for thin clients.",
        "cluster.brick-multiplex":
            "Whether one process serves several bricks.",
        "cluster.enable-shared-storage":
            "Whether to mount gluster_shared_storage on all nodes, as snap_scheduler.py requires.",
        "cluster.max-bricks-per-process":
            "Maximum number of bricks per process when cluster.brick-multiplex is on.",
        "cluster.server-quorum-type":
            "Set to \"server\" to enable server quorum for this volume. "
            + "cluster.server-quorum-action sets what happens when a node loses quorum.",
        "cluster.server-quorum-action":
            "What happens when a node loses server quorum. With \"stop-bricks\", the node stops "
            + "its bricks in volumes that have cluster.server-quorum-type set to \"server\".",
        "cluster.op-version":
            "The cluster's operating version. Options that need a higher version cannot be set.",
    ]
}

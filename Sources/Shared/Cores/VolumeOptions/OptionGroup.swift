/// Several options that are set together under one name.
public struct OptionGroup: Hashable, Sendable {
    public var name: String
    public var description: String
    /// Key to value.
    public var options: [String: String]

    public init(name: String, description: String, options: [String: String]) {
        self.name = name
        self.description = description
        self.options = options
    }

    /// Finds a built-in group by its name, with or without GD2's `profile.` prefix.
    public static func builtIn(named name: String) -> OptionGroup? {
        builtIn.first { $0.name == name || "profile." + $0.name == name }
    }

    /// Whether `name` is valid for a user-defined group: a GD1 file name that is not a CLI keyword.
    public static func isName(_ name: String) -> Bool {
        let letters = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789._-".utf8
        return (1...64).contains(name.utf8.count) && name.utf8.allSatisfy(letters.contains)
            && !name.hasPrefix(".") && !["all", "group", "modified"].contains(name)
    }

    /// The groups of GlusterFS 10.3 (`/var/lib/glusterd/groups`), GD2's `tls`, and `fast-failover`.
    public static let builtIn = [
        OptionGroup(
            name: "db-workload",
            description: "disables client-side caching and write reordering, for databases",
            options: [
                "performance.open-behind": "on",
                "performance.write-behind": "off",
                "performance.stat-prefetch": "off",
                "performance.quick-read": "off",
                "performance.strict-o-direct": "on",
                "performance.read-ahead": "off",
                "performance.io-cache": "off",
                "performance.readdir-ahead": "off",
                "performance.client-io-threads": "on",
                "server.event-threads": "4",
                "client.event-threads": "4",
                "performance.read-after-open": "yes",
            ]),
        OptionGroup(
            name: "distributed-virt",
            description: "virtual machine images on distribute volumes",
            options: [
                "performance.quick-read": "off",
                "performance.read-ahead": "off",
                "performance.io-cache": "off",
                "performance.low-prio-threads": "32",
                "network.remote-dio": "enable",
                "features.shard": "on",
                "user.cifs": "off",
                "client.event-threads": "4",
                "server.event-threads": "4",
                "performance.client-io-threads": "on",
                "cluster.lookup-optimize": "off",
            ]),
        OptionGroup(
            name: "fast-failover",
            description: "disconnects a brick or client that has not responded for 7 s",
            options: [
                "client.tcp-user-timeout": "7",
                "client.keepalive-time": "2",
                "client.keepalive-interval": "1",
                "server.tcp-user-timeout": "7",
                "server.keepalive-time": "2",
                "server.keepalive-interval": "1",
            ]),
        OptionGroup(
            name: "gluster-block",
            description: "block devices exported by gluster-block",
            options: [
                "performance.quick-read": "off",
                "performance.read-ahead": "off",
                "performance.io-cache": "off",
                "performance.stat-prefetch": "off",
                "performance.open-behind": "off",
                "performance.readdir-ahead": "off",
                "performance.strict-o-direct": "on",
                "performance.client-io-threads": "on",
                "performance.io-thread-count": "32",
                "performance.high-prio-threads": "32",
                "performance.normal-prio-threads": "32",
                "performance.low-prio-threads": "32",
                "performance.least-prio-threads": "4",
                "client.event-threads": "8",
                "server.event-threads": "8",
                "network.remote-dio": "disable",
                "cluster.eager-lock": "enable",
                "cluster.quorum-type": "auto",
                "cluster.data-self-heal-algorithm": "full",
                "cluster.locking-scheme": "granular",
                "cluster.shd-max-threads": "8",
                "cluster.shd-wait-qlength": "10000",
                "features.shard": "on",
                "features.shard-block-size": "64MB",
                "user.cifs": "off",
                "server.allow-insecure": "on",
                "cluster.choose-local": "off",
                "cluster.lookup-optimize": "off",
            ]),
        OptionGroup(
            name: "metadata-cache",
            description: "caches file metadata on clients until a brick reports a change",
            options: [
                "features.cache-invalidation": "on",
                "features.cache-invalidation-timeout": "600",
                "performance.stat-prefetch": "on",
                "performance.cache-invalidation": "on",
                "performance.md-cache-timeout": "600",
                "network.inode-lru-limit": "200000",
            ]),
        OptionGroup(
            name: "nl-cache",
            description: "caches lookups of names that do not exist",
            options: [
                "features.cache-invalidation": "on",
                "features.cache-invalidation-timeout": "600",
                "performance.nl-cache": "on",
                "performance.nl-cache-timeout": "600",
                "network.inode-lru-limit": "200000",
            ]),
        OptionGroup(
            name: "samba",
            description: "volumes shared through Samba",
            options: [
                "features.cache-invalidation": "on",
                "features.cache-invalidation-timeout": "600",
                "performance.cache-samba-metadata": "on",
                "performance.stat-prefetch": "on",
                "performance.cache-invalidation": "on",
                "performance.md-cache-timeout": "600",
                "network.inode-lru-limit": "200000",
                "performance.nl-cache": "on",
                "performance.nl-cache-timeout": "600",
                "performance.readdir-ahead": "on",
                "performance.parallel-readdir": "on",
                "performance.write-behind": "off",
            ]),
        OptionGroup(
            name: "tls", description: "encrypted connections between clients and bricks",
            options: ["client.ssl": "on", "server.ssl": "on"]),
        OptionGroup(
            name: "virt",
            description: "virtual machine images on replicate volumes",
            options: [
                "performance.quick-read": "off",
                "performance.read-ahead": "off",
                "performance.io-cache": "off",
                "performance.low-prio-threads": "32",
                "network.remote-dio": "disable",
                "performance.strict-o-direct": "on",
                "cluster.eager-lock": "enable",
                "cluster.quorum-type": "auto",
                "cluster.server-quorum-type": "server",
                "cluster.data-self-heal-algorithm": "full",
                "cluster.locking-scheme": "granular",
                "cluster.shd-max-threads": "8",
                "cluster.shd-wait-qlength": "10000",
                "features.shard": "on",
                "user.cifs": "off",
                "cluster.choose-local": "off",
                "client.event-threads": "4",
                "server.event-threads": "4",
                "performance.client-io-threads": "on",
                "network.ping-timeout": "20",
                "server.tcp-user-timeout": "20",
                "server.keepalive-time": "10",
                "server.keepalive-interval": "2",
                "server.keepalive-count": "5",
                "cluster.lookup-optimize": "off",
            ]),
    ]
}

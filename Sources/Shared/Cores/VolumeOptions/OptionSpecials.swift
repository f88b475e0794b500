/// Options that the map alone does not describe.
enum OptionSpecials {
    /// Overrides the map's type where it has none, or where glusterd validates more strictly.
    static let kinds: [String: OptionKind] = {
        var kinds: [String: OptionKind] = [:]
        for key in switches { kinds[key] = OptionKind(type: "bool") }
        for key in ["debug.trace", "debug.error-gen", "debug.delay-gen"] {
            kinds[key] = OptionKind(keywords: ["off"] + OptionTable.debugPositions)
        }
        for (key, values) in keywords { kinds[key] = OptionKind(keywords: values) }
        for (key, text) in forms { kinds[key] = OptionKind(form: text) }
        for key in notNegative { kinds[key] = OptionKind(type: "int", minimum: 0) }
        // glusterd checks these in its CLI. With zero signer threads, no files are signed.
        for key in ["features.expiry-time", "features.signer-threads"] {
            kinds[key] = OptionKind(type: "int", minimum: 1)
        }
        for (key, maximum) in plainNumbers {
            var kind = OptionKind(type: "int", minimum: 0, maximum: maximum)
            kind.form = "\(kind.expectation), without a unit or a 0x prefix"
            kinds[key] = kind
        }
        kinds["cluster.max-bricks-per-process"] = OptionKind(
            type: "int", minimum: 0, maximum: Double(ClusterOptions.bricksPerProcessMax))
        kinds[ClusterOptions.opVersionKey] = OptionKind(type: "int", minimum: 1)
        // Stored without effect: gd2 has no such threads.
        kinds["glusterd.vol_count_per_thread"] = OptionKind(type: "int", minimum: 5, maximum: 200)
        // Certificate names can have any format.
        kinds["auth.ssl-allow"] = OptionKind(type: "str")
        return kinds
    }()

    private static let switches = [
        "performance.write-behind", "performance.read-ahead", "performance.readdir-ahead",
        "performance.io-cache", "performance.open-behind", "performance.quick-read",
        "performance.nl-cache", "performance.stat-prefetch", "performance.client-io-threads",
        "features.ctime", "features.uss", "features.acl", "features.sdfs", "nfs.disable",
        "cluster.nufa", "features.cloudsync", "config.gfproxyd",
        "cluster.switch", "network.compression", "geo-replication.indexing",
        "config.memory-accounting", "cluster.brick-graceful-cleanup", ClusterOptions.multiplexKey,
        // The map allows one more value, but clients fail to mount with it.
        "cluster.data-self-heal",
    ]
    private static let notNegative = [
        "features.default-retention-period", "features.auto-commit-period",
        // GlusterFS parses these as times, and exits if one is negative.
        "server.gid-timeout", "features.cache-invalidation-timeout",
        "features.lease-lock-recall-timeout", "performance.qr-cache-timeout",
        "performance.quick-read-cache-timeout",
    ]
    /// Options that the socket transport parses as plain numbers, regardless of the map's type. A
    /// brick fails to start with any other value.
    private static let plainNumbers: [String: Double?] = [
        "network.tcp-window-size": 1_048_576, "server.tcp-user-timeout": 1_013,
        "transport.listen-backlog": nil,
    ]
    private static let keywords: [String: [String]] = [
        // The map's other values do not work: either nothing listens or clients cannot connect.
        "transport.address-family": ["inet", "inet6"],
        "features.retention-mode": ["relax", "enterprise"],
        "locks.mandatory-locking": ["off", "file", "forced", "optimal"],
        // GlusterFS has no RDMA any more.
        "config.transport": ["tcp"],
        "cluster.localtime-logging": ["enable", "disable"],
        "cluster.enable-shared-storage": ["enable", "disable"],
        "cluster.daemon-log-level": ["INFO", "WARNING", "ERROR", "DEBUG", "TRACE"],
    ]

    /// Describes the special formats that `isForm` checks.
    private static let forms = [
        "features.snapshot-directory":
            "a dot followed by 1 to 254 letters, digits, hyphens or underscores",
        "cluster.dht-xattr-name": "an extended attribute name that starts with \"trusted.\"",
        "cluster.rebal-throttle": "lazy, normal, aggressive or a number of threads",
        "features.trash-dir":
            "a name other than \".\" or \"..\", with no slashes, backslashes, spaces, quotes, "
            + "backticks or #",
        "cluster.extra-hash-regex": pattern, "cluster.rsync-hash-regex": pattern,
    ]
    private static let pattern =
        "a regular expression without spaces, quotes, backticks, # or \\ (write [.] for a dot)"

    /// Whether `value` has the special format of `key`. True for keys that have none.
    static func isForm(_ key: String, _ value: String) -> Bool {
        switch key {
        case "features.snapshot-directory":
            value.hasPrefix(".") && (2...255).contains(value.utf8.count)
                && value.utf8.dropFirst().allSatisfy { byte in
                    UInt8(ascii: "a")...UInt8(ascii: "z") ~= byte
                        || UInt8(ascii: "A")...UInt8(ascii: "Z") ~= byte
                        || UInt8(ascii: "0")...UInt8(ascii: "9") ~= byte || "-_".utf8.contains(byte)
                }
        // Bricks store no other namespace.
        case "cluster.dht-xattr-name":
            value.hasPrefix("trusted.") && (9...255).contains(value.utf8.count)
        case "cluster.rebal-throttle":
            ["lazy", "normal", "aggressive"].contains(value.lowercased())
                || (OptionKind.integer(value) ?? 0) > 0
        case _ where plainNumbers.keys.contains(key): !value.lowercased().hasPrefix("0x")
        case "features.trash-dir":
            !value.utf8.contains(UInt8(ascii: "/")) && value != "." && value != ".."
        default: true
        }
    }

    static let readOnly: Set<String> = [ClusterOptions.maxOpVersionKey]

    /// Options that must stay off, with their effect on GlusterFS 10.3.
    static let knownBroken: [String: String] = [
        // It reads the pattern after freeing it.
        "cluster.switch": "it prevents all clients from mounting the volume",
        // Clients start compressing immediately, and a running brick stores the data undecoded.
        "network.compression": "it destroys the contents of files",
        // With EINVAL, on XFS and on ext4.
        "storage.linux-aio": "it makes reads and writes fail",
    ]

    /// Options that glusterd also rejects, because the feature is off or has its own commands.
    static let missingFeature: [String: String] = [
        "ganesha.enable": "NFS-Ganesha",
        "features.quota": "quota",
        "features.inode-quota": "quota",
        "features.bitrot": "bitrot detection",
        "features.scrub": "bitrot detection",
        "features.scrub-freq": "bitrot detection",
        "features.scrub-throttle": "bitrot detection",
    ]

    /// Options that change a brick's graph, or are only read at startup.
    static let restartKeys: Set<String> = [
        "features.acl", "features.sdfs", "features.trash", "server.ssl", "client.ssl",
        "storage.linux-aio", "storage.linux-io_uring", "transport.address-family",
        "transport.listen-backlog", "network.compression", "features.tag-namespaces",
        "config.memory-accounting", "config.global-threading", "config.brick-threads",
        "debug.trace", "debug.error-gen", "debug.delay-gen", "ssl.own-cert", "ssl.private-key",
        "ssl.ca-list", "ssl.crl-path", "ssl.certificate-depth", "ssl.cipher-list", "ssl.dh-param",
        "ssl.ec-curve",
    ]
}

extension OptionKind {
    fileprivate init(type: String, minimum: Double? = nil, maximum: Double? = nil) {
        let range = maximum == nil ? "min" : "both"
        self.init(name: type, minimum: minimum, maximum: maximum, range: range, allowed: [])
    }

    init(form: String) {
        self.init(type: "str")
        self.form = form
    }

    init(keywords: [String]) {
        self.init(name: "str", minimum: nil, maximum: nil, range: "", allowed: keywords)
    }
}

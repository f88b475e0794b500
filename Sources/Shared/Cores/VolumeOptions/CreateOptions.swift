public import GlusterModel

/// The options of every new volume: those that glusterd sets, and gd2's timeouts and heal settings.
public enum CreateOptions {
    /// GlusterFS's clients and bricks use one of the two: `inet` or `inet6`.
    public static let addressFamily = "transport.address-family"

    /// TCP timeouts in seconds, after which a client drops a dead brick, and a brick releases a
    /// dead client's locks. With GlusterFS's defaults, these take up to 84 s and 42 s.
    ///
    /// `tcp-user-timeout` also expires while a stopped process leaves its socket full (tcp(7),
    /// `TCP_USER_TIMEOUT`), so 22 s is the shortest with a margin for a pause of 20 s. It replaces
    /// `keepalive-count`, and `keepalive-time` leaves room for six probes of an idle connection.
    /// Both apply to new connections only (GlusterFS socket.c, `__socket_keepalive`).
    private static func timeouts(of side: String) -> [String: String] {
        ["\(side).tcp-user-timeout": "22", "\(side).keepalive-time": "10"]
    }
    private static let sides = ["client", "server"]

    /// With GlusterFS's defaults, a self-heal daemon heals one file at a time for each brick, and a
    /// brick serves all daemons with one of its 16 threads. While a second request waits for that
    /// thread, the idle threads spin (io-threads.c, `iot_worker`, in 10.3 and 11.1). Clients'
    /// requests are still dequeued first (`__iot_dequeue`).
    private static func healing(for layout: SubvolumeLayout) -> [String: String] {
        switch layout {
        case .distribute: [:]
        case .replicate: ["cluster.shd-max-threads": "4", "performance.least-prio-threads": "16"]
        case .disperse: ["disperse.shd-max-threads": "4", "performance.least-prio-threads": "16"]
        }
    }

    public static func options(for layout: SubvolumeLayout) -> [String: String] {
        var options = [
            "storage.fips-mode-rchecksum": "on", addressFamily: "inet",
            "nfs.disable": "on",
        ]
        if case .replicate = layout {
            options["cluster.granular-entry-heal"] = "on"
            options["performance.client-io-threads"] = "off"
        }
        for side in sides { options.merge(timeouts(of: side)) { $1 } }
        return options.merging(healing(for: layout)) { $1 }
    }

    /// Returns the values that a reset gives to the options of `volume`. An older volume does not
    /// get a `tcp-user-timeout` without its `keepalive-time`, because one lost probe would then
    /// close an idle connection.
    public static func afterReset(of volume: Volume) -> [String: String] {
        var options = options(for: volume.topology.layout)
        for side in sides where volume.options["\(side).keepalive-time"] == nil {
            options["\(side).tcp-user-timeout"] = nil
        }
        return options
    }

    /// Returns the timeouts and heal settings of a new volume that `volume` does not have. Omits
    /// the options that would interfere with one that the user has set.
    public static func suggestions(for volume: Volume) -> [String: String] {
        var missing = healing(for: volume.topology.layout)
        if missing.keys.contains(where: { volume.options[$0] != nil }) { missing = [:] }
        guard volume.options["network.ping-timeout"] == nil else { return missing }
        let names = ["tcp-user-timeout", "keepalive-time", "keepalive-interval", "keepalive-count"]
        for side in sides where names.allSatisfy({ volume.options["\(side).\($0)"] == nil }) {
            missing.merge(timeouts(of: side)) { $1 }
        }
        return missing
    }

    /// Returns `options` after a layout change. Drops the old layout's defaults unless the user has
    /// changed them, and adds the new layout's defaults.
    public static func options(
        _ options: [String: String], from old: SubvolumeLayout, to new: SubvolumeLayout
    ) -> [String: String] {
        let (before, after) = (self.options(for: old), self.options(for: new))
        return options.filter { after[$0.key] != nil || before[$0.key] != $0.value }
            .merging(after.filter { before[$0.key] == nil }) { present, _ in present }
    }
}

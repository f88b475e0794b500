import GlusterModel

extension Volume {
    /// The defaults that depend on the layout.
    private static let layoutKeys = [
        "cluster.granular-entry-heal", "performance.client-io-threads", "cluster.shd-max-threads",
        "disperse.shd-max-threads", "performance.least-prio-threads",
    ]

    /// Whether the volumes have the same options, apart from access rules, event threads, logging
    /// and labels. Different options suggest different workloads, which glusterd keeps in separate
    /// processes (glusterd-utils.c, `unsafe_option`).
    func isTuned(like other: Volume) -> Bool {
        options == other.options || tuning == other.tuning
    }

    private var tuning: [String: String] {
        options.filter { key, _ in
            let isIgnored =
                key.contains("auth") || key.hasSuffix("event-threads") || key.hasPrefix("user.")
                || key.hasPrefix("diagnostics.brick-log") || key.hasPrefix("diagnostics.client-log")
            return !isIgnored && !Self.layoutKeys.contains(key)
        }
    }
}

extension Limits {
    /// With this many shared processes on a node, differently tuned volumes share them too.
    static let tunedProcesses = 8
}

import Feature
import GlusterModel
import RESTAPI
import VolumeOptions

/// The volume options that a failover depends on.
enum FailoverOptions {
    /// For shared storage only: its bricks must release a dead node's locks before the gateway's
    /// lease expires. These values also disconnect a busy brick or client that merely pauses.
    static let timeouts = ["client", "server"].reduce(into: [String: String]()) { options, side in
        options["\(side).tcp-user-timeout"] = "5"
        options["\(side).keepalive-time"] = "2"
        options["\(side).keepalive-interval"] = "1"
        options["\(side).keepalive-count"] = "3"
    }

    /// Returns the timeouts that are not set, or are set to a longer time. Zero means the default.
    static func slow(in volume: Volume) -> [String] {
        timeouts.filter { key, wanted in
            let value = volume.options[key].flatMap { Int($0.prefix(while: \.isNumber)) } ?? 0
            return value == 0 || value > Int(wanted) ?? 0
        }.keys.sorted()
    }

    /// Returns the timeouts that an export of an older release has left on the volume. Nothing
    /// records who set an option, so all four values of a side must match.
    static func shortened(in volume: Volume) -> [String] {
        guard !volume.isSharedStorage, volume.head.snapshot == nil else { return [] }
        return ["client.", "server."].flatMap { (side: String) -> [String] in
            let keys = timeouts.keys.filter { $0.hasPrefix(side) }.sorted()
            return keys.allSatisfy({ volume.options[$0] == timeouts[$0] }) ? keys : []
        }
    }

    /// Whether two nodes that cannot reach each other can never both write to the volume.
    static func hasMajorityQuorum(_ volume: Volume) -> Bool {
        let copies = volume.topology.layout.bricksCount
        return copies >= 3 && 2 * (WriteQuorum(of: volume)?.bricks ?? 0) > copies
    }
}

extension ExportChange {
    /// Sets each option in `defaults` that is unset or still has a new volume's value, and every
    /// option in `required`.
    mutating func tune(
        _ volume: Volume, defaults: [String: String], required: [String: String] = [:]
    ) {
        let initial = CreateOptions.options(for: volume.topology.layout)
        let changes = defaults.filter { [nil, initial[$0.key]].contains(volume.options[$0.key]) }
            .merging(required.filter { volume.options[$0.key] != $0.value }) { $1 }
        guard !changes.isEmpty else { return }
        for (key, value) in changes.sorted(by: <) {
            plan.changes.append(
                PendingChange(
                    .set, "option/\(key)",
                    "\(key) would be set to \(value) on volume \(volume.name)",
                    from: volume.options[key], to: value))
        }
        if changes.keys.contains(where: FailoverOptions.timeouts.keys.contains) {
            plan.notes.append(
                "for faster failover, gd2 sets the TCP timeout of volume \(volume.name) to 5 s; "
                    + "this applies to all new connections")
        }
        preparations.append { [core] in try await core.setOptions(changes, of: volume, for: $0) }
    }
}

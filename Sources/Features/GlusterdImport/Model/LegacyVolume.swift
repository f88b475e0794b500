package import GlusterModel

/// A volume as one node's glusterd has stored it.
package struct LegacyVolume: Hashable, Sendable, Codable {
    /// The contents of the `info` file, without bricks and secrets.
    package var values: [String: String] = [:]
    package var bricks: [LegacyBrick] = []
    package var thinArbiter: LegacyBrick?
    /// The credentials that its bricks use to authenticate trusted clients.
    package var credentials: TrustedCredentials?

    package init() {}

    /// The options that have been set, which are the only keys that contain a dot. Omits the scrub
    /// state that `bitrot disable` leaves, which gd2 represents as unset.
    package var options: [String: String] {
        values.filter {
            $0.key.contains(".") && ($0.key, $0.value) != ("features.scrub", "Inactive")
        }
    }

    /// The geo-replication sessions. Older versions used keys such as `slave1`.
    package var sessions: [String] {
        values.filter { $0.key.hasPrefix("secondary") || $0.key.hasPrefix("slave") }.values.sorted()
    }

    package func number(_ key: String) -> Int { values[key].flatMap { Int($0) } ?? 0 }
}

package struct LegacyBrick: Hashable, Sendable, Codable {
    /// The node's glusterd ID. All zeros for a thin arbiter.
    package var node: String
    package var host: String
    package var path: String
    /// `gv0-client-2`.
    package var id: String
    /// Whether its files are being migrated to other bricks.
    package var isLeaving: Bool
    /// For a snapshot brick, glusterd 10 stores the device and glusterd 11 stores the origin brick.
    package var device: String?
    package var origin: String?

    package init(node: String, host: String, path: String, id: String, isLeaving: Bool) {
        (self.node, self.host, self.path) = (node, host, path)
        (self.id, self.isLeaving) = (id, isLeaving)
    }

    /// Old files identify the node only by host name (glusterd-store.c,
    /// `glusterd_store_retrieve_bricks`). `ids` is `ClusterCheck.ids`.
    package func peer(in ids: [String: PeerID]) -> PeerID? {
        ids[node.allSatisfy({ $0 == "0" || $0 == "-" }) ? host.lowercased() : node]
    }
}

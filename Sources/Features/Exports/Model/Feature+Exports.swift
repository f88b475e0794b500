package import Feature
package import StoreSchema

extension Feature {
    /// Serves volumes over NFS and SMB at addresses that move between nodes.
    package static let exports = Feature(
        name: "exports", gate: .exports,
        options: [
            OwnedOption(
                "ganesha.enable",
                command: "export create NAME --gateway GATEWAY --nfs --clients SUBNET, or "
                    + "glustercli export delete")
        ])
}

extension FeatureGate {
    /// An older gd2-rest would stop an exported volume.
    package static let exports = FeatureGate("exports", schema: 4)
}

package enum ExportLimits {
    /// A change to an SMB user rewrites all gateways in one store transaction.
    package static let gateways = 64
    /// Each node reads every other node's lease record twice a second.
    package static let nodes = 8
    package static let exports = 1_000
    package static let clients = 256
    package static let users = 2_000
    /// For each user. A request to a brick holds about 90 (`GF_AUTH_GLUSTERFS_MAX_GROUPS`).
    package static let groups = 64
    package static let passwordBytes = 256
    package static let pathBytes = 1_024
    /// The causes that a node's status shows.
    package static let problemsListed = 3
    /// How long a change waits for the gateway, which includes one failover. A request times out
    /// after 60 s.
    package static let applyWait = Duration.seconds(45)
    /// The part of ``applyWait`` during which it also waits for the standby nodes.
    package static let standbyWait = Duration.seconds(15)
    /// How long the bricks of an exported volume keep running after a stop, so that the gateways,
    /// which may be on other nodes, pause first. An agent reacts within a second.
    package static let pauseLead = Duration.seconds(3)
    package static let poll = Duration.milliseconds(400)
    /// An agent writes its report at least every 3 s.
    package static let reportAgeSeconds: Int64 = 20
}

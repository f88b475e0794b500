import GlusterModel

/// Whether an external etcd is the one that holds this node's cluster. The wrong etcd would look
/// like a cluster without volumes, and nodes would stop their bricks.
enum Admission: Hashable {
    /// The same etcd as before.
    case admitted
    /// A different etcd that holds the cluster. The node uses it from now on.
    case taken
    /// The cluster is not stored anywhere yet, so it is created in this etcd.
    case founding
    /// The etcd must not be used. The text gives the reason and the fix.
    case refused(String)

    /// This node's local state.
    struct Node: Hashable {
        var cluster: ClusterID
        var epoch: Epoch
        /// The ID of the external etcd that has held the cluster so far, if any.
        var etcd: String?
        /// Whether this node's local etcd has data for the cluster.
        var hasOwnData: Bool
        var hasJoined: Bool
        var stateDirectory: String
    }

    /// The state that the etcd reports.
    struct Found: Hashable {
        var etcd: String
        /// Nil if the etcd does not hold the cluster.
        var epoch: Epoch?
    }

    static func of(_ found: Found, for node: Node) -> Admission {
        switch (node.etcd, found.epoch) {
        case (found.etcd, nil): .refused(emptied(node))
        case (found.etcd, _?): .admitted
        case (nil, nil) where node.hasOwnData: .refused(notCopied(node))
        case (_, nil) where node.etcd != nil || node.hasJoined: .refused(unknown(found, node))
        case (_, nil): .founding
        // The cluster was just created there.
        case (nil, _?) where !node.hasOwnData && !node.hasJoined: .taken
        // An operator moved the cluster there and raised the epoch to confirm it.
        case (_, let epoch?) where epoch > node.epoch: .taken
        case (_, _?): .refused(another(found, node))
        }
    }

    private static func emptied(_ node: Node) -> String {
        "the data of cluster \(node.cluster) is missing from the external etcd; restore etcd "
            + "from a backup (docs/operators/external-etcd.md)"
    }

    private static func notCopied(_ node: Node) -> String {
        "the configuration of cluster \(node.cluster) is still in this node's local etcd; "
            + "copy the configuration to the external etcd first "
            + "(see docs/operators/external-etcd.md). "
            + "To discard the cluster instead, stop gd2-store and gd2-etcd, delete everything in "
            + "\(node.stateDirectory) (including any backups of the configuration), "
            + "then start both services again"
    }

    private static func unknown(_ found: Found, _ node: Node) -> String {
        "the external etcd (ID \(found.etcd)) has no data for gd2 cluster \(node.cluster); "
            + "set etcd-endpoints to the etcd that this cluster uses"
            + "\(node.etcd.map { " (ID \($0))" } ?? "")"
    }

    private static func another(_ found: Found, _ node: Node) -> String {
        let from = node.etcd.map { "the etcd with ID \($0)" } ?? "the etcd managed by gd2"
        let next = Epoch(node.epoch.number + 1)
        return
            "the cluster's configuration was stored in \(from), but etcd-endpoints points to "
            + "a different etcd (ID \(found.etcd)); see docs/operators/external-etcd.md. "
            + "If you moved all of the cluster's data to the new etcd, confirm the move with: "
            + "etcdctl put /gluster/\(node.cluster)/cluster/epoch "
            + "'{\"schema\":1,\"epoch\":\(next)}'"
    }
}

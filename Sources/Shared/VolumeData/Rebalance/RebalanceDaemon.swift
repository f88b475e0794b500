package import Feature
package import Formats
package import GlusterModel
package import Volgen

/// Migrates files off this node's bricks, with one process per volume. The process exits when it
/// has crawled all files (GlusterFS dht-rebalance.c). If it is restarted, it crawls them all again.
package struct RebalanceDaemon: ManagedDaemon {
    package static let kind = "rebalance"
    package var kind: String { Self.kind }
    package let title = "rebalance process"
    package let logName = "rebalance"
    package let scope = DaemonScope.volume
    package let needsConfirmedTopology = true
    package let isTask = true

    package init() {}

    /// The arguments that glusterd uses (glusterd-rebalance.c, glusterd_handle_defrag_start).
    package func arguments(for volumes: [Volume], on peer: PeerID) -> [String] {
        let task = volumes.first.flatMap(task)
        let options = [
            "*dht.use-readdirp=no", "*dht.lookup-unhashed=yes", "*dht.assert-no-child-down=yes",
            "*replicate*.data-self-heal=off", "*replicate*.metadata-self-heal=off",
            "*replicate*.entry-self-heal=off",
            "*dht.rebalance-cmd=\(RebalanceCommand(task?.command).number)",
            "*dht.node-uuid=\(peer)", "*dht.commit-hash=\(Self.commitHash(task))",
            // Unlike glusterd, so that no node marks a directory as balanced while other nodes
            // migrate its files.
            "*dht.lookup-optimize=off",
            // Unlike glusterd. With this option, DHT lists directories only from the set that
            // connected first, which may not have them (dht-common.c, `dht_readdir_cbk`).
            "*dht.readdir-optimize=off",
        ]
        return options.flatMap { ["--xlator-option", $0] }
    }

    /// The hash that marks directories whose layout covers all bricks. It is the same on all nodes,
    /// and different for each rebalance.
    static func commitHash(_ task: VolumeTask?) -> UInt32 {
        UInt32(truncatingIfNeeded: ((task?.startedMs ?? 0) / 1_000) << 3) | 1
    }

    package func isWanted(by volume: Volume, on peer: PeerID) -> Bool {
        volume.topology.subvolumes.count > 1
    }

    package func volfile(_ graphs: [GraphBuilder], on peer: PeerID) throws(VolgenError) -> Volfile {
        guard var graph = graphs.first else { return Volfile(xlators: []) }
        try graph.addRebalance()
        return Volfile(xlators: graph.xlators)
    }
}

/// The kind of rebalance. The raw values are GD2's names.
package enum RebalanceCommand: String {
    case start
    /// Updates only directory layouts, so that new files use all bricks.
    case fixLayout = "fix-layout"
    /// Migrates files even to a brick with less free space.
    case force
    /// Migrates files off the bricks that are being removed.
    case removeBrick = "remove-brick"

    init(_ text: String?) { self = text.flatMap(Self.init(rawValue:)) ?? .start }

    /// `gf_defrag_cmd` (GlusterFS rpc/rpc-lib/src/protocol-common.h).
    var number: Int {
        switch self {
        case .start: 1
        case .fixLayout: 4
        // As in glusterd (glusterd-brick-ops.c, glusterd_op_remove_brick).
        case .force, .removeBrick: 5
        }
    }
}

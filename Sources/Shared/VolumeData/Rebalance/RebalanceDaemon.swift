package import Feature
package import Formats
package import GlusterModel
package import Volgen

/// Moves files off this node's bricks, one process for each volume. It ends when it has gone
/// through all of them (GlusterFS dht-rebalance.c); started again, it goes through them once more.
package struct RebalanceDaemon: ManagedDaemon {
    package static let kind = "rebalance"
    package var kind: String { Self.kind }
    package let title = "rebalance process"
    package let logName = "rebalance"
    package let scope = DaemonScope.volume
    package let needsConfirmedTopology = true
    package let isTask = true

    package init() {}

    /// As glusterd starts it (glusterd-rebalance.c, glusterd_handle_defrag_start).
    package func arguments(for volumes: [Volume], on peer: PeerID) -> [String] {
        let task = volumes.first.flatMap(task)
        let options = [
            "*dht.use-readdirp=yes", "*dht.lookup-unhashed=yes", "*dht.assert-no-child-down=yes",
            "*replicate*.data-self-heal=off", "*replicate*.metadata-self-heal=off",
            "*replicate*.entry-self-heal=off", "*dht.readdir-optimize=on",
            "*dht.rebalance-cmd=\(RebalanceCommand(task?.command).number)",
            "*dht.node-uuid=\(peer)", "*dht.commit-hash=\(Self.commitHash(task))",
            // Not as glusterd: no node marks a directory as balanced while others move its files.
            "*dht.lookup-optimize=off",
        ]
        return options.flatMap { ["--xlator-option", $0] }
    }

    /// The same on all nodes, and another for each rebalance; it marks directories whose layout is
    /// right for all bricks.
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

/// What is asked of it, by GD2's words.
package enum RebalanceCommand: String {
    case start
    /// Only directories are changed, so that new files use all bricks.
    case fixLayout = "fix-layout"
    /// Also files that would move to a brick with less free space.
    case force
    /// Files leave the bricks that are to be removed.
    case removeBrick = "remove-brick"

    init(_ text: String?) { self = text.flatMap(Self.init(rawValue:)) ?? .start }

    /// `gf_defrag_cmd` (GlusterFS rpc/rpc-lib/src/protocol-common.h).
    var number: Int {
        switch self {
        case .start: 1
        case .fixLayout: 4
        // As glusterd has it (glusterd-brick-ops.c, glusterd_op_remove_brick).
        case .force, .removeBrick: 5
        }
    }
}

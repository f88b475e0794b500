import GRPCCore
import GlusterModel
import LocalGRPC
import StoreAPI

/// Who a call is from, as far as keys go: as which programs, and of which node.
struct Access: Sendable {
    struct Grant: Sendable {
        var table: AccessTable
        var programs: Set<String>
    }

    private let grant: @Sendable (ServerContext) throws -> Grant

    /// Callers on this node's socket.
    static func local(_ table: AccessTable) -> Access {
        Access { context in Grant(table: table, programs: context.localCaller.programs) }
    }

    /// Other nodes: what any program of theirs may do, since their gd2-store has asked the rest.
    /// `writes` is told of each that changes something.
    static func peers(_ keys: StoreKeys, writes: @escaping @Sendable (PeerID) -> Void) -> Access {
        Access { context in
            if context.descriptor.method == "Txn" { writes(try context.callingPeer) }
            let table = AccessTable(keys: keys, peer: try context.callingPeer)
            return Grant(table: table, programs: AccessTable.programsOfPeers)
        }
    }

    func of(_ context: ServerContext) throws -> Grant { try grant(context) }
}

import GRPCCore
import GlusterModel
import LocalGRPC
import StoreAPI

/// Maps the caller of a request to its key permissions, by program and node.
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

    /// Other nodes get the permissions of all their programs combined, because their own gd2-store
    /// has already checked the caller. `writes` is called for each transaction.
    static func peers(_ keys: StoreKeys, writes: @escaping @Sendable (PeerID) -> Void) -> Access {
        Access { context in
            if context.descriptor.method == "Txn" { writes(try context.callingPeer) }
            let table = AccessTable(keys: keys, peer: try context.callingPeer)
            return Grant(table: table, programs: AccessTable.programsOfPeers)
        }
    }

    func of(_ context: ServerContext) throws -> Grant { try grant(context) }
}

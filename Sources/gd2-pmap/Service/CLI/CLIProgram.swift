import EventLoops
import GlusterRPC
import Synchronization

/// The program that GlusterFS's CLI calls. It serves the queries that glusterd serves over TCP
/// (glusterd-handler.c, `gd_svc_cli_trusted_actors`), and fails other calls with a message.
final class CLIProgram: Sendable {
    private static let names: [UInt32: String] = [
        Programs.CLI.listFriends: "LIST_FRIENDS", Programs.CLI.getVolume: "GET_VOLUME",
        Programs.CLI.getWorkDirectory: "GETWD", Programs.CLI.statusVolume: "STATUS_VOLUME",
        Programs.CLI.listVolume: "LIST_VOLUME", Programs.CLI.getUUID: "UUID_GET",
    ]

    private let setting: RemoteQueries
    private let responder: CLIResponder
    private let refused: RefusedClients
    /// The number of queries in progress.
    private let pending = Atomic(0)

    init(setting: RemoteQueries, responder: CLIResponder, refused: RefusedClients) {
        self.setting = setting
        self.responder = responder
        self.refused = refused
    }

    var program: RPCProgram {
        let procedures = (1...Programs.CLI.lastProcedure).map { number in
            RPCProcedure(
                number, Self.names[number] ?? "CLI_UNSUPPORTED",
                later: { call in
                    let request = try CLIRequest.decode(procedure: number, from: &call.arguments)
                    return await self.reply(to: request, from: call.connection.peer)
                })
        }
        return RPCProgram(
            Programs.cli, version: Programs.CLI.version, name: "GlusterD svc cli read-only",
            procedures: procedures)
    }

    private func reply(to request: CLIRequest?, from peer: RPCPeer) async -> [UInt8] {
        guard let request else {
            return CLIReply.failure(
                "gd2 accepts only read-only queries from the original gluster command; to make "
                    + "changes, run glustercli on a gd2 node")
        }
        let access: RemoteQueries = peer.isTrusted ? .all : setting
        guard access.allows(request) else {
            let reason =
                "this query is disabled by remote-queries = \"\(setting.rawValue)\"; to allow it, "
                + "set remote-queries = \"all\" in the node's gd2-pmap.toml"
            refused.note(peer, reason)
            return request.failure(reason)
        }
        let (_, count) = pending.add(1, ordering: .relaxed)
        defer { pending.subtract(1, ordering: .relaxed) }
        guard count <= Limits.queriesPendingMax || peer.isTrusted else {
            return request.failure("too many queries are in progress; try again")
        }
        return await offEventLoops {
            await self.responder.reply(to: request, from: peer, access: access)
        }
    }
}

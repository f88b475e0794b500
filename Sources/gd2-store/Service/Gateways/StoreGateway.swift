import EtcdAPI
import FoundationEssentials
import GRPCCore
import GlusterModel
import LocalGRPC
import StoreAPI
import StoreSchema
import SwiftProtobuf

/// gd2-store's own service: identity, status and changes.
struct StoreGateway: Gd2_Store_V1_Store.SimpleServiceProtocol {
    let watch: StoreWatch
    let access: Access
    let state: StoreState
    let schema: SchemaGuard
    let programs: LocalPrograms
    let isPassing: @Sendable () async -> Bool

    func identity(
        request: Gd2_Store_V1_IdentityRequest, context: ServerContext
    ) async throws -> Gd2_Store_V1_IdentityReply {
        let identity = state.identity
        return .with {
            $0.clusterID = identity.cluster.description
            $0.peerID = identity.peer.description
            $0.epoch = identity.epoch.number
        }
    }

    func status(
        request: Gd2_Store_V1_StatusRequest, context: ServerContext
    ) async throws -> Gd2_Store_V1_StatusReply {
        var status = state.status
        status.isPassing = await isPassing()
        if let refusal = schema.refusal(of: context.localCaller) {
            (status.available, status.isPassing) = (false, false)
            status.message = refusal
        }
        let reported = status
        return .with {
            $0.available = reported.available
            $0.message = reported.message
            $0.databaseBytes = reported.databaseBytes
            $0.quotaBytes = reported.quotaBytes
            $0.etcdVersion = reported.etcdVersion
            $0.spaceAlarm = reported.spaceAlarm
            $0.passing = reported.isPassing
        }
    }

    func changes(
        request: Gd2_Store_V1_ChangesRequest, response: RPCWriter<Gd2_Store_V1_ChangeReply>,
        context: ServerContext
    ) async throws {
        let grant = try access.of(context)
        for prefix in request.prefixes {
            let range = AccessTable.KeyRange(
                start: Array(prefix.utf8), end: StoreKeys.rangeEnd(prefix))
            try refuse(grant.table.refusal(reading: range, by: grant.programs))
        }
        let program = context.localCaller.build.flatMap(CallerBuild.init)?.program
        if let program { programs.count(program, 1) }
        defer { if let program { programs.count(program, -1) } }
        try await withThrowingTaskGroup { group in
            group.addTask {
                try await watch.follow(
                    prefixes: request.prefixes, after: request.after, epoch: request.epoch
                ) { change in
                    try await response.write(Gd2_Store_V1_ChangeReply(change))
                }
            }
            // Without this, a disconnected caller would be noticed only at the next write, which
            // never comes in an idle cluster.
            group.addTask {
                try await context.cancellation.cancelled
                throw RPCError(code: .unavailable, message: "gd2-store is stopping")
            }
            defer { group.cancelAll() }
            try await group.next()
        }
    }
}

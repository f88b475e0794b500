import EtcdAPI
import FoundationEssentials
import GRPCCore
import StoreAPI
import SwiftProtobuf

/// Combines the reads with which nodes reconnect into few etcd calls. A read-only Txn is as
/// linearizable as a Range (etcdserver/v3_server.go, `Txn`).
struct SharedReads: Sendable {
    typealias Request = Etcdserverpb_RangeRequest
    typealias Response = Etcdserverpb_RangeResponse

    let keys: StoreKeys
    let isEnabled: @Sendable () -> Bool
    let txn: @Sendable (Etcdserverpb_TxnRequest) async throws -> Etcdserverpb_TxnResponse
    let batcher = Batcher<Request, [Request: Response]>(sizeMax: Limits.batchMax)

    /// Returns nil if the request needs its own call.
    func read(_ request: Request) async throws -> Response? {
        guard isEnabled(), isSmall(request) else { return nil }
        return try await batcher.submit(request, perform: read)[request]
    }

    private func isSmall(_ request: Request) -> Bool {
        guard request.revision == 0 else { return false }
        guard request.rangeEnd.isEmpty else {
            return request.key.elementsEqual(keys.epoch.utf8)
                && request.rangeEnd.elementsEqual(StoreKeys.rangeEnd(keys.epoch))
        }
        return [keys.prefix + "cluster/", keys.peers].contains { request.key.starts(with: $0.utf8) }
    }

    private func read(batch: [Request]) async throws -> [Request: Response] {
        let distinct = Array(Set(batch))
        let request = Etcdserverpb_TxnRequest.with {
            $0.success = distinct.map { range in .with { $0.requestRange = range } }
        }
        do {
            let reply = try await CallFailure.repeatingAfterElection { try await txn(request) }
            return zip(distinct, reply.responses).reduce(into: [:]) { all, pair in
                all[pair.0] = pair.1.responseRange
                // Only the outer header has the Raft term.
                all[pair.0]?.header = reply.header
            }
        } catch let error as RPCError
            where [.resourceExhausted, .invalidArgument].contains(error.code)
        {
            // A full etcd 3.4.16 rejects every Txn (api/v3rpc/quota.go), and an external etcd
            // may have a lower `--max-txn-ops`.
            return [:]
        }
    }
}

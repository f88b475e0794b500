import EtcdAPI
import GRPCCore
import LocalGRPC
import SwiftProtobuf

/// etcd's Watch service, restricted to the keys that the caller may read.
struct WatchGateway: Etcdserverpb_Watch.SimpleServiceProtocol {
    let etcd: any StoreRoute
    let access: Access
    /// Set only when serving other nodes.
    var feed: WatchFeed?

    func watch(
        request: RPCAsyncSequence<Etcdserverpb_WatchRequest, any Error>,
        response: RPCWriter<Etcdserverpb_WatchResponse>, context: ServerContext
    ) async throws {
        let grant = try access.of(context)
        try await etcd.following { [etcd] in
            try await relayOnDemand(request, context) { message in
                guard case .createRequest(let create) = message.requestUnion else { return false }
                let range = AccessTable.KeyRange(
                    start: Array(create.key), end: Array(create.rangeEnd))
                try refuse(grant.table.refusal(reading: range, by: grant.programs))
                guard let feed, feed.serves(create) else { return false }
                try await feed.send(create, to: context.callingPeer, response)
                return true
            } relay: { requests in
                try await etcd.watch.watch(options: EtcdConnection.streamOptions) { writer in
                    try await writer.write(contentsOf: requests)
                } onResponse: { answers in
                    try await response.write(contentsOf: answers.messages)
                }
            }
        }
    }
}

/// etcd's Lease service, for programs that hold locks.
struct LeaseGateway: Etcdserverpb_Lease.SimpleServiceProtocol {
    let etcd: any StoreRoute
    let access: Access
    /// Set only when serving other nodes.
    var checkIns: HeldCheckIns?

    func leaseGrant(
        request: Etcdserverpb_LeaseGrantRequest, context: ServerContext
    ) async throws -> Etcdserverpb_LeaseGrantResponse {
        try check(context)
        return try await etcd.calling { [etcd] in
            try await etcd.lease.leaseGrant(request, options: EtcdConnection.options)
        }
    }

    func leaseRevoke(
        request: Etcdserverpb_LeaseRevokeRequest, context: ServerContext
    ) async throws -> Etcdserverpb_LeaseRevokeResponse {
        try check(context)
        return try await etcd.calling { [etcd] in
            try await etcd.lease.leaseRevoke(request, options: EtcdConnection.options)
        }
    }

    func leaseTimeToLive(
        request: Etcdserverpb_LeaseTimeToLiveRequest, context: ServerContext
    ) async throws -> Etcdserverpb_LeaseTimeToLiveResponse {
        try check(context)
        guard !request.keys else {
            throw RPCError(
                code: .permissionDenied, message: "listing the keys of a lease is not allowed")
        }
        return try await etcd.calling { [etcd] in
            try await etcd.lease.leaseTimeToLive(request, options: EtcdConnection.options)
        }
    }

    func leaseKeepAlive(
        request: RPCAsyncSequence<Etcdserverpb_LeaseKeepAliveRequest, any Error>,
        response: RPCWriter<Etcdserverpb_LeaseKeepAliveResponse>, context: ServerContext
    ) async throws {
        try check(context)
        try await etcd.following { [etcd] in
            try await relayOnDemand(request, context) { message in
                guard let checkIns, message.id == CheckIn.votersLease else { return false }
                try await checkIns.take(from: context.callingPeer)
                try await response.write(.with { $0.ttl = Limits.aliveTTLSeconds })
                return true
            } relay: { requests in
                try await etcd.lease.leaseKeepAlive(options: EtcdConnection.streamOptions) {
                    try await $0.write(contentsOf: requests)
                } onResponse: { answers in
                    try await response.write(contentsOf: answers.messages)
                }
            }
        }
    }

    private func check(_ context: ServerContext) throws {
        let grant = try access.of(context)
        guard grant.table.mayGrantLeases(grant.programs) else {
            let who = grant.programs.sorted().joined(separator: ", ")
            throw RPCError(code: .permissionDenied, message: "\(who) may not use leases")
        }
    }
}

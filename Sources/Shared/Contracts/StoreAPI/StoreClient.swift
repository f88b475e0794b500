import EtcdAPI
import EventLoops
import FoundationEssentials
import GRPCCore
import GRPCNIOTransportHTTP2Posix
public import GlusterModel
import LocalGRPC
public import ServiceLifecycle
public import StoreSchema
import SwiftProtobuf
import Synchronization

/// A store client on gd2-store's Unix socket. ``run()`` maintains the connection. A call made
/// before that, or while gd2-store is down, waits until its timeout and then throws `.unavailable`.
public struct StoreClient: KeyValueStore, Service {
    private let local: LocalClient
    private let timeout: Duration

    typealias Transport = HTTP2ClientTransport.Posix

    /// For the other services on the same socket.
    var grpc: GRPCClient<Transport> { local.client }

    /// `caller` identifies the calling program. `timeout` applies to each unary call.
    public init(
        path: String, caller: CallerBuild, timeout: Duration = .seconds(5)
    ) throws {
        local = try LocalClient(path: path, build: caller.description)
        self.timeout = timeout
    }

    /// Maintains the connection until cancellation or graceful shutdown.
    public func run() async throws { try await local.run() }

    private var options: CallOptions { LocalClient.options(timeout: timeout, wait: true) }
    private var kv: Etcdserverpb_KV.Client<Transport> { .init(wrapping: local.client) }
    private var leases: Etcdserverpb_Lease.Client<Transport> { .init(wrapping: local.client) }
    private var store: Gd2_Store_V1_Store.Client<Transport> { .init(wrapping: local.client) }

    public func identity() async throws -> StoreIdentity {
        let reply = try await Self.translating {
            try await store.identity(.init(), options: options)
        }
        guard let cluster = ClusterID(reply.clusterID), let peer = PeerID(reply.peerID) else {
            throw StoreError.invalid("gd2-store returned no cluster ID")
        }
        return StoreIdentity(cluster: cluster, peer: peer, epoch: Epoch(reply.epoch))
    }

    /// Returns etcd's status: a message for the operator, and whether changes are possible.
    public func status() async throws -> StoreStatus {
        let reply = try await Self.translating {
            try await store.status(.init(), options: options)
        }
        return StoreStatus(
            available: reply.available, message: reply.message, etcdVersion: reply.etcdVersion,
            databaseBytes: reply.databaseBytes, quotaBytes: reply.quotaBytes,
            spaceAlarm: reply.spaceAlarm, isPassing: reply.passing)
    }

    public func list(prefix: String) async throws -> RangeResult {
        var request = Etcdserverpb_RangeRequest()
        request.key = Data(prefix.utf8)
        request.rangeEnd = Data(StoreKeys.rangeEnd(prefix))
        request.limit = Limits.rangePageKeys
        var values: [KeyValue] = []
        while true {
            let page = request
            let reply = try await Self.translating { try await kv.range(page, options: options) }
            // The following pages are read at the first one's revision.
            if request.revision == 0 { request.revision = reply.header.revision }
            values += reply.kvs.map(KeyValue.init)
            guard reply.more, let last = reply.kvs.last else { break }
            request.key = last.key + [0]
        }
        return RangeResult(values: values, revision: request.revision)
    }

    public func get(_ key: String) async throws -> KeyValue? {
        var request = Etcdserverpb_RangeRequest()
        request.key = Data(key.utf8)
        let finalRequest = request
        let reply = try await Self.translating {
            try await kv.range(finalRequest, options: options)
        }
        return reply.kvs.first.map(KeyValue.init)
    }

    public func txn(
        if conditions: [Compare], then operations: [Operation]
    ) async throws -> TxnResult {
        guard operations.count <= Limits.txnOperationsMax else {
            throw StoreError.invalid("too many operations in one transaction (\(operations.count))")
        }
        var request = Etcdserverpb_TxnRequest()
        request.compare = conditions.map(Etcdserverpb_Compare.init)
        request.success = operations.map(Etcdserverpb_RequestOp.init)
        let finalRequest = request
        let reply = try await Self.translating { try await kv.txn(finalRequest, options: options) }
        return TxnResult(succeeded: reply.succeeded, revision: reply.header.revision)
    }

    public func watch(
        prefixes: [String], after revision: Int64, in epoch: Epoch,
        _ body: @Sendable (Change) async throws -> Void
    ) async throws {
        var request = Gd2_Store_V1_ChangesRequest()
        request.prefixes = prefixes
        request.after = revision
        request.epoch = epoch.number
        var options = options
        options.timeout = nil
        let (finalRequest, given) = (request, options)
        try await Self.translating {
            try await withoutActuallyEscaping(body) { body in
                try await store.changes(finalRequest, options: given) { response in
                    for try await message in response.messages {
                        try await body(Change(message))
                    }
                }
            }
        }
        throw StoreError.unavailable("gd2-store closed the watch stream")
    }

    public func grantLease(ttl: Duration) async throws -> Int64 {
        var request = Etcdserverpb_LeaseGrantRequest()
        request.ttl = max(1, ttl.components.seconds)
        let finalRequest = request
        let reply = try await Self.translating {
            try await leases.leaseGrant(finalRequest, options: options)
        }
        return reply.id
    }

    public func keepAlive(lease: Int64) async throws {
        while true {
            let left = try await Self.translating { try await renew(lease) }
            guard left > 0 else { throw StoreError.unavailable("lease \(lease) has expired") }
            // Whole seconds make these renewals coincide with gd2-store's own.
            let pause: Duration = left < 3 ? .milliseconds(left * 333) : .seconds((left + 1) / 3)
            try await Task.sleep(until: renewOnStream(lease, every: pause) + pause)
        }
    }

    /// Renews on one stream, because a message is much cheaper than a call. When the stream ends,
    /// returns the time of the last renewal; the next call reports the cause.
    private func renewOnStream(_ lease: Int64, every pause: Duration) async
        -> ContinuousClock.Instant
    {
        let last = Mutex(ContinuousClock.now)
        var options = options
        options.timeout = nil
        try? await leases.leaseKeepAlive(options: options) { writer in
            while true {
                try await Tick.next(every: pause)
                guard last.withLock({ .now - $0 }) < pause * 1.5 else { throw StoreError.timedOut }
                try await writer.write(.with { $0.id = lease })
            }
        } onResponse: { response in
            for try await message in response.messages {
                guard message.ttl > 0 else { return }
                last.withLock { $0 = .now }
            }
        }
        return last.withLock { $0 }
    }

    /// Returns the lease's remaining seconds, or 0 if it has expired.
    private func renew(_ lease: Int64) async throws -> Int64 {
        try await leases.leaseKeepAlive(options: options) { writer in
            try await writer.write(.with { $0.id = lease })
        } onResponse: { response in
            for try await message in response.messages { return message.ttl }
            return 0
        }
    }

    public func revokeLease(_ lease: Int64) async throws {
        _ = try await Self.translating {
            try await leases.leaseRevoke(.with { $0.id = lease }, options: options)
        }
    }

    private static func translating<Value>(
        _ call: () async throws -> Value
    ) async throws -> Value {
        do { return try await call() } catch let error as RPCError { throw StoreError(error) }
    }
}

/// The status of etcd, as reported by gd2-store.
public struct StoreStatus: Hashable, Sendable {
    public var available: Bool
    public var message: String
    public var etcdVersion: String
    public var databaseBytes: UInt64
    public var quotaBytes: UInt64
    public var spaceAlarm: Bool
    /// True if any condition that blocks changes is expected to clear within seconds.
    public var isPassing: Bool

    public init(
        available: Bool, message: String, etcdVersion: String = "", databaseBytes: UInt64 = 0,
        quotaBytes: UInt64 = 0, spaceAlarm: Bool = false, isPassing: Bool = false
    ) {
        self.available = available
        self.message = message
        self.etcdVersion = etcdVersion
        self.databaseBytes = databaseBytes
        self.quotaBytes = quotaBytes
        self.spaceAlarm = spaceAlarm
        self.isPassing = isPassing
    }
}

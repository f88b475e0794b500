import EtcdAPI
import EventLoops
import FoundationEssentials
import GRPCCore
import Membership
import SwiftProtobuf
import Synchronization

/// Maintains `alive/<peer>` by renewing a lease. A stream message is much cheaper than a call.
struct CheckIn: Sendable {
    static let every = Duration.seconds(Limits.aliveTTLSeconds / 3)
    static let value = Array(#"{"schema":1}"#.utf8)
    /// Refers to the lease of the voter that receives the request (``HeldCheckIns``). An older
    /// voter forwards it to etcd, which has no lease 0 and reports it as expired
    /// (etcdserver/api/v3rpc/lease.go).
    static let votersLease: Int64 = 0

    let etcd: Upstream
    let key: String
    let peers: PeerDirectory

    /// Never returns. Throws when the lease expires or a renewal times out.
    func run() async throws {
        var refusing: Upstream.Client?
        while true {
            let client = etcd.client
            do {
                try await keep(Self.votersLease) { [refusing] in
                    peers.isOneOfMany && etcd.client !== refusing
                }
            } catch let error as RPCError where error.code == .notFound {
                refusing = client
            }
            try await keep(ownLease()) { [refusing] in
                !peers.isOneOfMany || etcd.client === refusing
            }
        }
    }

    private func ownLease() async throws -> Int64 {
        let lease = try await etcd.lease.leaseGrant(
            .with { $0.ttl = Limits.aliveTTLSeconds }, options: EtcdConnection.options)
        _ = try await etcd.kv.put(
            .with { ($0.key, $0.value, $0.lease) = (Data(key.utf8), Data(Self.value), lease.id) },
            options: EtcdConnection.options)
        return lease.id
    }

    private func keep(_ lease: Int64, while isRight: @escaping @Sendable () -> Bool) async throws {
        while isRight() {
            let client = etcd.client
            try await renew(lease, through: client) { etcd.client === client && isRight() }
            // The stream broke between two renewals. The next may find another route.
            if etcd.client === client, isRight() { try await pause() }
        }
    }

    /// Returns when the stream closes or `shouldContinue` is false. Throws if a renewal is still
    /// pending, unless the route has changed.
    private func renew(
        _ lease: Int64, through client: Upstream.Client,
        while shouldContinue: @escaping @Sendable () -> Bool
    ) async throws {
        let isAnswered = Atomic(false)
        do {
            try await Etcdserverpb_Lease.Client(wrapping: client).leaseKeepAlive(
                options: EtcdConnection.streamOptions
            ) { writer in
                repeat {
                    isAnswered.store(false, ordering: .relaxed)
                    try await send(lease, writer) {
                        isAnswered.load(ordering: .relaxed) || etcd.client !== client
                    }
                } while shouldContinue()
                throw CancellationError()
            } onResponse: { answers in
                for try await answer in answers.messages {
                    guard answer.ttl > 0 else { return }
                    isAnswered.store(true, ordering: .relaxed)
                }
            }
        } catch {
            if etcd.client !== client, !Task.isCancelled { return }
            guard isAnswered.load(ordering: .relaxed) else { throw error }
        }
        guard isAnswered.load(ordering: .relaxed) else {
            throw RPCError(
                code: .notFound,
                message: "this node's etcd lease expired because it was not renewed in time")
        }
    }

    /// Sends one renewal and waits until the next one is due.
    private func send(
        _ lease: Int64, _ writer: RPCWriter<Etcdserverpb_LeaseKeepAliveRequest>,
        isDone: () -> Bool
    ) async throws {
        let end = ContinuousClock.now + peers.pace.slowVoter
        try await writer.write(.with { $0.id = lease })
        try await pause()
        let isCrowded = peers.pace.isCrowded
        while !isDone() {
            // The route check finds another voter if this one hangs.
            if isCrowded { etcd.store.changes.happened() }
            guard .now < end, etcd.answers || !isCrowded else {
                throw RPCError(
                    code: .deadlineExceeded,
                    message: "timed out sending this node's heartbeat to etcd")
            }
            try await Task.sleep(for: .milliseconds(Limits.retryMs))
        }
    }

    private func pause() async throws {
        try await Tick.next(
            every: Self.every, offset: peers.pace.offset(of: peers.own, in: Self.every))
    }
}

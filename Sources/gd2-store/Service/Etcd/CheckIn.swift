import EtcdAPI
import EventLoopTasks
import GRPCCore
import SwiftProtobuf
import Synchronization

/// Renews the lease behind `alive/<peer>`. A message on a stream costs much less than a call.
struct CheckIn: Sendable {
    static let every = Duration.seconds(Limits.aliveTTLSeconds / 3)

    let etcd: Upstream
    let lease: Int64

    /// Ends only by throwing: when the lease is gone, or a renewal gets no answer.
    func run() async throws {
        while true {
            let client = etcd.client
            try await renew(through: client)
            // The stream broke between two renewals. The next may find another route.
            if etcd.client === client { try await Tick.next(every: Self.every) }
        }
    }

    /// Returns when the stream ends or the route changes, unless a renewal is unanswered then.
    private func renew(through client: Upstream.Client) async throws {
        let isAnswered = Atomic(false)
        do {
            try await Etcdserverpb_Lease.Client(wrapping: client).leaseKeepAlive(
                options: EtcdConnection.streamOptions
            ) { writer in
                repeat {
                    isAnswered.store(false, ordering: .relaxed)
                    try await send(writer) { isAnswered.load(ordering: .relaxed) }
                } while etcd.client === client
                throw CancellationError()
            } onResponse: { answers in
                for try await answer in answers.messages {
                    guard answer.ttl > 0 else { return }
                    isAnswered.store(true, ordering: .relaxed)
                }
            }
        } catch {
            guard isAnswered.load(ordering: .relaxed) else { throw error }
        }
        guard isAnswered.load(ordering: .relaxed) else {
            throw RPCError(code: .notFound, message: "this node's lease has ended")
        }
    }

    /// One renewal, and the wait for the next.
    private func send(
        _ writer: RPCWriter<Etcdserverpb_LeaseKeepAliveRequest>, isAnswered: () -> Bool
    ) async throws {
        let end = ContinuousClock.now + .milliseconds(Limits.etcdCallMs)
        try await writer.write(.with { $0.id = lease })
        try await Tick.next(every: Self.every)
        while !isAnswered() {
            guard .now < end else {
                throw RPCError(code: .deadlineExceeded, message: "no answer in time")
            }
            try await Task.sleep(for: .milliseconds(Limits.retryMs))
        }
    }
}

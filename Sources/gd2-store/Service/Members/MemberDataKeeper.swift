import EtcdAPI
import GRPCCore
import Logging
import ServiceLifecycle
import StoreAPI
import Synchronization

/// Remembers that this node's etcd has run, and checks that it still has its data. Without its data
/// it is not started: it would look like a cluster without volumes.
final class MemberDataKeeper: Service {
    private struct Loss {
        var text: String
        var since: ContinuousClock.Instant
    }

    private let role: MemberRole
    private let state: StoreState
    private let etcd: any RaftEngine
    /// Whether the store answers through another node.
    private let isServedByOthers: @Sendable () -> Bool
    private let now: Now
    private let log: Logger
    private let loss = Mutex<Loss?>(nil)

    init(
        role: MemberRole, state: StoreState, etcd: any RaftEngine, log: Logger,
        now: @escaping Now = { .now }, isServedByOthers: @escaping @Sendable () -> Bool
    ) {
        self.role = role
        self.state = state
        self.etcd = etcd
        self.isServedByOthers = isServedByOthers
        self.log = log
        self.now = now
    }

    func run() async throws {
        await cancelWhenGracefulShutdown {
            var failed = ""
            while !Task.isCancelled {
                let news = self.state.news
                let seen = news.number
                do {
                    try await self.look()
                    failed = ""
                } catch {
                    if failed != "\(error)", !Task.isCancelled {
                        self.log.warning(
                            "file of state not written", metadata: ["error": "\(error)"])
                    }
                    failed = "\(error)"
                }
                let record = await self.role.record
                let isSettled = failed.isEmpty && (record?.member == nil || record?.hasRun == true)
                let isCalm = isSettled && self.loss.withLock { $0 == nil }
                do {
                    try await news.pause(since: seen) { isCalm && self.state.status.available }
                } catch { return }
            }
        }
    }

    func look() async throws {
        try await role.mendRoleFile()
        guard let text = await role.dataLoss else {
            loss.withLock { $0 = nil }
            return try await noteRun()
        }
        let now = now()
        let (since, isNews) = loss.withLock { loss in
            let known = loss
            loss = Loss(text: text, since: known?.since ?? now)
            return (known?.since ?? now, known?.text != text)
        }
        if isNews { log.error("data of the store is gone", metadata: ["error": "\(text)"]) }
        // The other members have all that it had, and its votes no longer matter once they have
        // removed it.
        if isServedByOthers(), now - since > Limits.dataGone {
            log.notice("lost data of the store given up")
            try await role.discard()
        } else if !state.status.available {
            state.status.message = text
        }
    }

    private func noteRun() async throws {
        guard let record = await role.record, record.member != nil, record.hasRun != true,
            let status = try? await etcd.status(within: Limits.upstreamLook),
            status.header.memberID != 0
        else { return }
        try await role.noteRun(of: status.header.memberID)
    }
}

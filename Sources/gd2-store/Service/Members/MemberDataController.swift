import EtcdAPI
import GRPCCore
import Logging
import ServiceLifecycle
import StoreAPI
import Synchronization

/// Records that this node's etcd has run, and checks that its data still exists. etcd is not
/// started without its data, because it would look like a cluster without volumes.
final class MemberDataController: Service {
    private struct Loss {
        var text: String
        var since: ContinuousClock.Instant
    }

    private let role: MemberRole
    private let state: StoreState
    private let etcd: any RaftEngine
    /// Whether the store is reachable through another node.
    private let isServedByOthers: @Sendable () -> Bool
    private let now: Now
    private let log: Logger
    private let loss = Mutex<Loss?>(nil)
    private let failedStarts = Mutex<Set<Int>>([])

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
                let changes = self.state.changes
                let seen = changes.number
                do {
                    try await self.reconcile()
                    failed = ""
                } catch {
                    if failed != "\(error)", !Task.isCancelled {
                        self.log.warning(
                            "failed to write state file", metadata: ["error": "\(error)"])
                    }
                    failed = "\(error)"
                }
                let record = await self.role.record
                let isSettled = failed.isEmpty && (record?.member == nil || record?.hasRun == true)
                let isCalm =
                    isSettled && self.loss.withLock { $0 == nil }
                    && (record?.member == nil || !self.isServedByOthers())
                do {
                    try await changes.pause(since: seen) { isCalm && self.state.status.available }
                } catch { return }
            }
        }
    }

    func reconcile() async throws {
        try await role.repairRoleFile()
        guard let text = await role.dataLoss else {
            loss.withLock { $0 = nil }
            try await discardIfCrashing()
            return try await noteRun()
        }
        let now = now()
        let (since, isNotable) = loss.withLock { loss in
            let known = loss
            loss = Loss(text: text, since: known?.since ?? now)
            return (known?.since ?? now, known?.text != text)
        }
        if isNotable { log.error("store data is missing", metadata: ["error": "\(text)"]) }
        // The other members have all of this member's data, and its votes no longer matter once
        // they have removed it.
        if isServedByOthers(), now - since > Limits.dataGone {
            log.notice("resetting this node's etcd member because its data is missing")
            try await role.discard()
        } else if !state.status.available {
            state.status.message = text
        }
    }

    /// A member from an old image has lost entries that it acknowledged, and panics at the leader's
    /// first heartbeat (raft/log.go, `commitTo`). It has also lost its votes, so it gets a new ID.
    /// The other members have quorum without it, and therefore every committed entry.
    private func discardIfCrashing() async throws {
        guard isServedByOthers(), let start = await role.lastStart,
            (try? await etcd.status(within: Limits.upstreamProbeTime)) == nil
        else { return failedStarts.withLock { $0 = [] } }
        let count = failedStarts.withLock { starts in
            starts.insert(start)
            return starts.count
        }
        guard count >= Limits.failedStartsMax else { return }
        log.notice("resetting this node's etcd member because it keeps crashing")
        try await role.discard()
    }

    private func noteRun() async throws {
        guard let record = await role.record, record.member != nil, record.hasRun != true,
            let status = try? await etcd.status(within: Limits.upstreamProbeTime),
            status.header.memberID != 0
        else { return }
        try await role.noteRun(of: status.header.memberID)
    }
}

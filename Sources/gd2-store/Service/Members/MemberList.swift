import EtcdAPI
import Synchronization

/// Caches the member list of this node's etcd. Every membership change is a Raft entry, so the list
/// is fetched again only after etcd has applied new entries.
final class MemberList: Sendable {
    private struct Known {
        var at: [UInt64]
        var members: [Etcdserverpb_Member]
    }
    private let ask: @Sendable () async throws -> [Etcdserverpb_Member]
    private let known = Mutex<Known?>(nil)

    /// `ask` fetches the list from etcd.
    init(ask: @escaping @Sendable () async throws -> [Etcdserverpb_Member]) { self.ask = ask }

    /// Returns a list that is at least as recent as `status`.
    func members(at status: Etcdserverpb_StatusResponse) async throws -> [Etcdserverpb_Member] {
        // Include the term, because a restored store restarts its index.
        let at = [status.header.clusterID, status.raftTerm, status.raftAppliedIndex]
        if let known = known.withLock({ $0 }), known.at == at { return known.members }
        let members = try await ask()
        known.withLock { $0 = Known(at: at, members: members) }
        return members
    }
}

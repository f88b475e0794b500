/// The heartbeat interval and election timeout of an etcd member.
public enum RaftTimes: String, Hashable, Sendable {
    /// Short times, so that a lone member serves immediately after it starts.
    case alone
    /// etcd's defaults.
    case several

    /// Returns the times that `member` should use. A result other than `now` restarts its etcd.
    ///
    /// A lone voter keeps its short times when learners join, because the store would be down
    /// during its restart. With short times, a leader among several voters steps down too readily,
    /// but restarting it interrupts the store for a second until enough other members vote.
    public static func of(
        _ member: Member, running now: RaftTimes?, among members: [Member], peers: Int
    ) -> RaftTimes {
        if peers == 1 { return .alone }
        guard now == .alone else { return .several }
        let voters = members.filter { !$0.isLearner }
        let others = voters.count { $0.isHealthy && $0.id != member.id }
        return voters.count >= 3 && others > voters.count / 2 ? .several : .alone
    }
}

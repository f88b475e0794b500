import GlusterModel
import StoreAPI

/// Combines the member list in the store with the status that each member's node reports.
struct MemberReports: Sendable {
    let peers: PeerDirectory
    let liveness: Liveness
    let reports: NodeReports

    var all: StoreMembers {
        get async {
            let stored = peers.members.members
            let polled = await reports.ask(Set(stored.map(\.peer)))
            // Prefer the highest Raft index, because a partitioned member may still claim to lead.
            let reported = polled.values.compactMap(\.report).sorted {
                ($0.member?.raftIndex ?? 0) > ($1.member?.raftIndex ?? 0)
            }
            let plan = reported.lazy.compactMap(\.plan).first
            let leader = reported.lazy.compactMap(\.member?.leader).first
            let members = stored.map { member in
                report(member, polled[member.peer], isLeader: member.id == leader)
            }
            return StoreMembers(
                members: members, plan: plan?.text ?? "",
                votersWanted: plan?.votersWanted ?? reports.own.votersWanted,
                missing: missing(stored, polled, leader: leader, hasPlan: plan != nil))
        }
    }

    private func report(
        _ member: StoredMembers.Member, _ polled: PolledNode?, isLeader: Bool
    ) -> StoreMember {
        var report = StoreMember(
            id: String(member.id, radix: 16), peer: member.peer, isLearner: member.isLearner,
            isLeader: isLeader, isHealthy: false)
        if let own = polled?.report?.member {
            report.isHealthy = true
            report.version = own.version
            report.databaseBytes = own.databaseBytes
            report.raftIndex = own.raftIndex
        } else if member.peer == peers.own {
            report.message = "etcd is not responding; see systemctl status gd2-etcd"
        } else {
            let seen = liveness.of(member.peer)
            report.isHealthy = seen.isReachable && seen.memberRuns && polled?.report == nil
            report.message = seen.message
            if seen.isReachable, !report.isHealthy { report.message = "etcd is not responding" }
        }
        return report
    }

    /// Lists the parts of the report that are missing, with the reasons.
    private func missing(
        _ stored: [StoredMembers.Member], _ polled: [PeerID: PolledNode], leader: UInt64?,
        hasPlan: Bool
    ) -> [String] {
        var missing = stored.compactMap { member -> String? in
            guard let one = polled[member.peer], one.report == nil else { return nil }
            return "etcd version and database size of \(peers.name(of: member.peer)): "
                + one.message
        }.sorted()
        guard !hasPlan else { return missing }
        let why: String
        if let member = stored.first(where: { $0.id == leader }) {
            let reported = polled[member.peer].map(\.message) ?? ""
            why =
                "the etcd leader, \(peers.name(of: member.peer)), has not reported them"
                + (reported.isEmpty ? " (newly elected; try again)" : " (\(reported))")
        } else {
            why = "there is no reachable etcd leader (see glustercli peer status)"
        }
        missing.append(
            "plan: cannot list the planned voter changes, because \(why). The target number of "
                + "voters shown comes from the settings of \(peers.name(of: peers.own)) and may "
                + "differ on the leader"
        )
        return missing
    }
}

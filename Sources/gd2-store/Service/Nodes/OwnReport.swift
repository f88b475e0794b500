import Certificates
import EtcdAPI
import FoundationEssentials
import GRPCCore
import Glibc
import GlusterModel
import Membership
import StoreAPI
import SwiftProtobuf
import X509

/// This node's status report, for its own programs and for other nodes.
struct OwnReport: Sendable {
    let node: NodeParts
    let etcd: any RaftEngine
    let leadership: Leadership
    let snapshots: SnapshotDirectory
    /// The certificates of the local etcd.
    let local: EtcdCertificates
    let programs: LocalPrograms

    var now: NodeReport {
        get async {
            let isMember = await node.role.record?.member != nil
            var report = NodeReport(
                member: isMember ? await member : nil, plan: plan,
                isOpenToJoin: node.configuration.openJoin, snapshotTaken: snapshots.newest,
                snapshotHours: node.configuration.snapshotHours,
                certificates: certificates(isMember: isMember))
            report.silentPrograms = programs.unreachable()
            report.freeBytes = freeBytes
            report.runningSeconds = programs.running().components.seconds
            return report
        }
    }

    private var member: NodeReport.Member? {
        get async {
            guard let status = try? await etcd.status(within: Limits.upstreamProbeTime / 2) else {
                return nil
            }
            return NodeReport.Member(
                id: status.header.memberID, leader: status.leader == 0 ? nil : status.leader,
                version: status.version, databaseBytes: UInt64(max(0, status.dbSize)),
                quotaBytes: UInt64(max(0, node.configuration.etcdQuotaBytes)),
                raftIndex: status.raftIndex)
        }
    }

    private var freeBytes: UInt64? {
        var system = statvfs()
        guard statvfs(node.configuration.stateDirectory, &system) == 0 else { return nil }
        return UInt64(system.f_bavail) * UInt64(system.f_frsize)
    }

    private var plan: NodeReport.Plan? {
        guard leadership.leads else { return nil }
        return NodeReport.Plan(text: leadership.plan, votersWanted: votersWanted)
    }

    /// Based on this node's settings. Only the leader's settings take effect.
    var votersWanted: Int {
        MembershipPlan.votersWanted(
            peers: node.peers.peers.count, settings: node.configuration.membership)
    }

    private func certificates(isMember: Bool) -> [NodeReport.Certificate] {
        let own = node.certificates
        var pairs = [("nodes", own.own)]
        if isMember {
            pairs += [
                ("members", KeyPair(own.directory, "peer")),
                ("etcd", KeyPair(local.directory, "server")),
                ("etcd", KeyPair(local.directory, "client")),
            ]
        }
        return pairs.compactMap { use, pair in
            pair.map {
                NodeReport.Certificate(
                    use: use, expires: Int64($0.certificate.notValidAfter.timeIntervalSince1970))
            }
        }
    }
}

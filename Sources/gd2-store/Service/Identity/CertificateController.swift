import Certificates
import FoundationEssentials
import GlusterModel
import Logging
import Membership
import ServiceLifecycle
import StoreAPI

/// Renews the certificates before they expire, then restarts the daemon to load them. Also logs an
/// error if the clock is earlier than their start date, which makes etcd unreachable.
struct CertificateController: Service {
    /// For this node's own etcd.
    let local: EtcdCertificates
    /// For other nodes.
    let cluster: ClusterCertificates
    let peers: PeerDirectory
    let nodes: any NodeCalls
    let restart: Restarter
    let log: Logger

    func run() async throws {
        await cancelWhenGracefulShutdown {
            var isBehind = false
            while true {
                isBehind = self.checkClock(wasBehind: isBehind)
                do { try await Task.sleep(for: Limits.certificateCheckEvery) } catch { return }
                do {
                    let isLocal = try self.local.prepare(now: Date())
                    let isOwn = try await self.renewOwn()
                    guard isLocal || isOwn else { continue }
                } catch {
                    self.log.error("failed to renew certificates", metadata: ["error": "\(error)"])
                    continue
                }
                self.log.notice("certificates renewed")
                self.restart.soon()
            }
        }
    }

    /// A member signs its own certificate. Other nodes request one from a voter.
    private func renewOwn() async throws -> Bool {
        let limit = Date().addingTimeInterval(30 * 86_400)
        if let own = cluster.own, own.lasts(until: limit), !own.isPostdated(Date()) { return false }
        // A CA rotation issues new certificates anyway.
        if let rotation = peers.rotation, rotation.phase != .done { return false }
        let hosts = peers.peer(peers.own)?.addresses ?? []
        if cluster.nodeAuthority != nil {
            return try cluster.prepare(
                peer: peers.own, hosts: hosts + ["localhost", "127.0.0.1"], isFounding: false,
                now: Date())
        }
        guard let voter = peers.otherVoters.lazy.compactMap(peers.peer).first else {
            throw StoreServiceError.noAuthority
        }
        try await nodes.newCertificate(by: voter).save(cluster.directory, "node")
        return true
    }

    private func checkClock(wasBehind: Bool) -> Bool {
        let now = Date()
        guard let begin = local.begin, now < begin else {
            if wasBehind { log.notice("system clock has caught up; store certificates are valid") }
            return false
        }
        if !wasBehind {
            log.error(
                "store certificates are not valid yet; check the system clock",
                metadata: [
                    "clock": "\(now.formatted(.iso8601))",
                    "valid-from": "\(begin.formatted(.iso8601))",
                ])
        }
        return true
    }
}

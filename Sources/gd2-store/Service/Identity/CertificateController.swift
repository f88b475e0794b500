import Certificates
import EventLoops
import FoundationEssentials
import GlusterModel
import Logging
import Membership
import Metrics
import ServiceLifecycle
import StoreAPI
import X509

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
        // Once is enough, because every new certificate restarts the daemon.
        if let own = cluster.own {
            Gauge(
                label: "gd2_credential_expiry_timestamp_seconds",
                dimensions: [("credential", "node-certificate")]
            ).record(own.certificate.notValidAfter.timeIntervalSince1970)
        }
        await cancelWhenGracefulShutdown {
            var isBehind = false
            var checked = Date()
            while true {
                isBehind = self.checkClock(wasBehind: isBehind)
                do { try await Self.waitForCheck(after: checked) } catch { return }
                checked = Date()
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

    /// Uses the wall clock, so that a check soon follows a clock correction or a suspension.
    private static func waitForCheck(after last: Date) async throws {
        try await Tick.next(every: Limits.clockCheckEvery, skipping: .max) {
            abs(Date().timeIntervalSince(last)) < Limits.certificateCheckSeconds
        }
    }

    /// A member signs its own certificate. Other nodes request one from a voter.
    private func renewOwn() async throws -> Bool {
        guard cluster.needsRenewal(now: Date()) else { return false }
        // A CA rotation issues new certificates anyway.
        if let rotation = peers.rotation, rotation.phase != .done { return false }
        let hosts = peers.peer(peers.own)?.addresses ?? []
        if cluster.nodeAuthority != nil {
            return try cluster.prepare(
                peer: peers.own, hosts: hosts + ["localhost", "127.0.0.1"], isFounding: false,
                now: Date())
        }
        // A fixed choice would let the certificate expire while that voter is down.
        guard let voter = peers.otherVoters.compactMap(peers.peer).randomElement() else {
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

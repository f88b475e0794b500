import EtcdAPI
import FoundationEssentials
import GRPCCore
import SwiftProtobuf
import Synchronization

/// One endpoint of the external etcd, and its last known status.
final class ExternalEndpoint: Sendable {
    struct Seen: Sendable {
        /// Nil if the last check got no response.
        var status: Etcdserverpb_StatusResponse?
        /// Why the endpoint is unusable, or nil if it is healthy.
        var problem: String? = "gd2-store has not checked this etcd endpoint yet"
        /// True if the endpoint is healthy but its etcd does not hold this cluster.
        var isRefused = false
    }

    let url: EndpointURL
    let gate = EndpointGate()
    let connection: EtcdConnection
    private let seen = Mutex(Seen())
    /// Why the server certificate was last rejected.
    private let refusal: CertificateRefusal

    init(_ url: EndpointURL, _ tls: EndpointTLS) throws {
        let refusal = CertificateRefusal()
        self.url = url
        self.refusal = refusal
        connection = try EtcdConnection(
            endpoint: url, security: tls.security(to: url) { refusal.reason = $0 }, gate: gate)
    }

    var last: Seen { seen.withLock { $0 } }

    /// Why the endpoint is unusable, or nil if it is healthy.
    var problem: String? { last.problem }

    /// Requests the endpoint's status, which needs no quorum, and reads `key`, which does. Returns
    /// nil if either request fails.
    func probe(reading key: String) async -> Etcdserverpb_RangeResponse? {
        await EndpointGate.$isProbing.withValue(true) {
            var options = EtcdConnection.options
            options.timeout = Limits.upstreamProbeTime
            var status: Etcdserverpb_StatusResponse?
            do {
                status = try await connection.maintenance.status(.init(), options: options)
                refusal.reason = nil
            } catch let error as RPCError where error.code == .permissionDenied {
                // etcd 3.6.0 to 3.6.11 return the status only to users with the root role
                // (server/etcdserver/api/v3rpc/maintenance.go).
                refusal.reason = nil
            } catch {
                failed(error, nil)
                return nil
            }
            do {
                let reply = try await connection.kv.range(
                    .with { $0.key = Data(key.utf8) }, options: options)
                served(status ?? .with { $0.header = reply.header })
                return reply
            } catch {
                failed(error, status)
                return nil
            }
        }
    }

    /// Closes the gate. Returns true if it was already closed for the same reason.
    func refuse(_ reason: String) -> Bool {
        let isKnown = gate.reason == reason
        gate.reason = reason
        seen.withLock { seen in
            seen.problem = reason
            seen.isRefused = true
        }
        return isKnown
    }

    private func served(_ status: Etcdserverpb_StatusResponse) {
        let alarms = status.errors.joined(separator: ", ")
        let next = Seen(status: status, problem: alarms.isEmpty ? nil : alarms)
        seen.withLock { $0 = next }
    }

    private func failed(_ error: any Error, _ status: Etcdserverpb_StatusResponse?) {
        var next = Seen(status: status, problem: refusal.reason ?? CallFailure.text(error))
        if let status {
            // etcd is responding, so the cause is either its quorum or our permissions.
            if status.leader == 0 { next.problem = "etcd has no leader" }
        } else if (error as? RPCError)?.code != .deadlineExceeded {
            // A different etcd may come up at this address.
            gate.reason = next.problem
        }
        let final = next
        seen.withLock { $0 = final }
    }
}

private final class CertificateRefusal: Sendable {
    private let text = Mutex<String?>(nil)

    var reason: String? {
        get { text.withLock { $0 } }
        set { text.withLock { $0 = newValue } }
    }
}

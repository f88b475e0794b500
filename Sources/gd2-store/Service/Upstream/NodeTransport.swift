public import GRPCNIOTransportHTTP2Posix
import LocalGRPC
public import Membership
import NIOCore

extension HTTP2ClientTransport.Posix.Config {
    /// The settings for a connection to port 24008. A temporary connection has no `monitor`.
    public static func toNode(pace: ClusterPace, monitor: HostMonitor?) -> Self {
        .defaults { config in
            config.backoff.initial = .milliseconds(Limits.reconnectMinMs)
            config.backoff.max = .milliseconds(Limits.reconnectMaxMs * 5)
            // `peer add` waits until the new node has restarted. In a large cluster, frequent
            // attempts from all nodes would overload a voter.
            if monitor != nil, !pace.isLarge {
                config.backoff.initial = .milliseconds(Limits.nodeReconnectMinMs)
                config.backoff.multiplier = Limits.nodeReconnectGrowth
            } else if pace.isCrowded {
                config.backoff.initial = Limits.crowdedReconnect.lowerBound
                config.backoff.max = Limits.crowdedReconnect.upperBound
            }
            config.connection.maxIdleTime = Limits.nodeIdle
            // Coalescing adds 0.1 ms each way, which would be most of a call's latency.
            config.connection.flushCoalescing = nil
            config.connection.keepalive = .init(
                time: pace.ping.after, timeout: pace.ping.timeout, allowWithoutCalls: true)
            let observer = monitor ?? HostMonitor { _ in }
            config.channelDebuggingCallbacks.onCreateTCPConnection = { channel in
                sparePings(on: channel).flatMap {
                    pace.isLarge && monitor != nil
                        ? observer.install(on: channel) : observer.observe(channel)
                }
            }
        }
    }
}

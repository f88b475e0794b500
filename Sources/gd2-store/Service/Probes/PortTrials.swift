import Glibc
import GlusterModel
import NIOCore
import NIOPosix

/// Connects to ports of other nodes to see which ones a firewall blocks.
struct PortTrials {
    /// A refused connection does not count as blocked. It only means that nothing is listening.
    static func blocked(_ ports: [PeerPort]) async -> [PeerPort] {
        await withTaskGroup(of: PeerPort?.self) { group in
            for port in ports.prefix(Limits.portsTried) where PeerPort(port.description) != nil {
                group.addTask { await isBlocked(port) ? port : nil }
            }
            return await group.reduce(into: []) { if let port = $1 { $0.append(port) } }
        }
    }

    private static func isBlocked(_ port: PeerPort) async -> Bool {
        let attempt = ClientBootstrap(group: .singletonMultiThreadedEventLoopGroup)
            .connectTimeout(.milliseconds(Limits.portTrialMs))
        do {
            let channel = try await attempt.connect(host: port.host, port: port.port).get()
            try? await channel.close()
            return false
        } catch let error as NIOConnectionError {
            return !error.connectionErrors.isEmpty
                && error.connectionErrors.allSatisfy { isFirewallError($0.error) }
        } catch { return isFirewallError(error) }
    }

    /// Whether `error` is what a "drop" or "reject" rule causes (firewalld.zones(5)).
    private static func isFirewallError(_ error: any Error) -> Bool {
        if case ChannelError.connectTimeout = error { return true }
        let code = (error as? IOError)?.errnoCode
        return code == EHOSTUNREACH || code == ENETUNREACH || code == ETIMEDOUT
    }
}

import Logging
import Synchronization

/// Logs rejected clients with a rate limit, because GlusterFS retries every 3 s.
final class RefusedClients: Sendable {
    private struct Refusal: Hashable {
        var address: Substring
        var reason: String
    }

    private let lastLogged = Mutex<[Refusal: ContinuousClock.Instant]>([:])
    private let log: Logger

    init(log: Logger) { self.log = log }

    func note(_ peer: RPCPeer, _ reason: String) {
        let end = peer.description.lastIndex(of: ":") ?? peer.description.endIndex
        let address = peer.description[..<end]
        guard isNotable(address, reason, at: .now) else { return }
        log.warning(
            "GlusterFS client refused", metadata: ["client": "\(address)", "reason": "\(reason)"])
    }

    func isNotable(_ address: Substring, _ reason: String, at now: ContinuousClock.Instant) -> Bool
    {
        lastLogged.withLock { lastLogged in
            let refusal = Refusal(address: address, reason: reason)
            if let last = lastLogged[refusal], now - last < Limits.refusalLogEvery { return false }
            if lastLogged.count >= Limits.refusalsKept { lastLogged.removeAll() }
            lastLogged[refusal] = now
            return true
        }
    }
}

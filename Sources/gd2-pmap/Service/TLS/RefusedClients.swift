import Logging
import Synchronization

/// Logs rejected clients with a rate limit, because GlusterFS retries every 3 s.
final class RefusedClients: Sendable {
    private struct Refusal: Hashable {
        var address: Substring
        var reason: String
    }

    private let said = Mutex<[Refusal: ContinuousClock.Instant]>([:])
    private let log: Logger

    init(log: Logger) { self.log = log }

    func note(_ peer: RPCPeer, _ reason: String) {
        let end = peer.description.lastIndex(of: ":") ?? peer.description.endIndex
        let address = peer.description[..<end]
        guard isNotable(address, reason, at: .now) else { return }
        log.warning(
            "GlusterFS client refused", metadata: ["client": "\(address)", "reason": "\(reason)"])
    }

    func isNotable(_ address: Substring, _ reason: String, at now: ContinuousClock.Instant) -> Bool {
        said.withLock { said in
            let refusal = Refusal(address: address, reason: reason)
            if let last = said[refusal], now - last < Limits.refusalSaidEvery { return false }
            if said.count >= Limits.refusalsKept { said.removeAll() }
            said[refusal] = now
            return true
        }
    }
}

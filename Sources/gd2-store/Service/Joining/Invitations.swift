import FoundationEssentials
import Synchronization

/// The nodes that an operator has invited from this node, by the fingerprint of the key that each
/// was given. An invitation is valid once and only on this node, so unlike a token it is not kept
/// in the store.
final class Invitations: Sendable {
    private let open = Mutex<[String: Date]>([:])

    /// Allows the holder of the key to join before `until`.
    func add(_ fingerprint: String, until: Date) { open.withLock { $0[fingerprint] = until } }

    func isOpen(_ fingerprint: String, now: Date) -> Bool {
        open.withLock { ($0[fingerprint] ?? .distantPast) > now }
    }

    func end(_ fingerprint: String) { open.withLock { $0[fingerprint] = nil } }

    /// Runs `body` and consumes the invitation, unless `body` throws. Returns nil if the invitation
    /// was already used or has expired.
    func use<Value>(
        _ fingerprint: String, now: Date, _ body: () async throws -> Value
    ) async throws -> Value? {
        let until = open.withLock { open in
            let until = open.removeValue(forKey: fingerprint)
            return (until ?? .distantPast) > now ? until : nil
        }
        guard let until else { return nil }
        do { return try await body() } catch {
            add(fingerprint, until: until)
            throw error
        }
    }
}

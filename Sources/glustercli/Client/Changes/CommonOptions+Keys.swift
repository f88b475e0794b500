import ArgumentParser
import GD2Error
import GlusterModel
import RESTAPI

/// Idempotency keys. A command's main request carries the key of `--idempotency-key` unchanged, so
/// gd2-rest detects its reuse for another command. Every other request names a `step`, from which
/// its key is derived. Steps are named, not numbered, because a retry may skip some of them.
extension CommonOptions {
    /// gd2-rest accepts 128 bytes; the rest is reserved for the step.
    private static let keyBytes = 100

    /// Sends a change that is made only once. If the connection breaks, the change is sent again.
    @discardableResult
    package func change<Answer>(
        _ request: APIRequest<Answer>, step: String? = nil, printsWarnings: Bool = true
    ) async throws -> APIResponse<Answer> {
        var client = try client
        if !printsWarnings { client.warn = { _ in } }
        return try await client.send(request, key: key(for: step) ?? Self.newKey())
    }

    /// Sends a change with a key only if the user gave one. Storing a key needs quorum, which
    /// commands that repair the cluster must not depend on.
    @discardableResult
    package func changeCluster<Answer>(
        _ request: APIRequest<Answer>, step: String? = nil
    ) async throws -> APIResponse<Answer> {
        try await client.send(request, key: key(for: step))
    }

    /// Sends a change that must take effect again each time the command is repeated.
    package func changeAgain<Answer>(_ request: APIRequest<Answer>) async throws {
        try await client.send(request, key: Self.newKey())
    }

    /// Returns true if an earlier run with the same key completed `step`, or the main request if
    /// `step` is nil.
    package func hasSucceeded(step: String? = nil) async throws -> Bool {
        guard let key = key(for: step) else { return false }
        do {
            try await client.send(API.requestSucceeded().query("key", key))
            return true
        } catch let error as GD2Error where error.code == .notFound { return false }
    }

    /// For commands whose result gd2-rest cannot store. `reason` follows "because" in the error.
    package func refuseKey(because reason: String) throws {
        guard idempotencyKey != nil else { return }
        throw GD2Error(
            .invalid, "cannot use --idempotency-key with this command because \(reason)")
    }

    func validateKey() throws {
        guard let bytes = idempotencyKey?.utf8 else { return }
        let isVisible = bytes.allSatisfy { (0x21...0x7e).contains($0) }
        guard isVisible, (1...Self.keyBytes).contains(bytes.count) else {
            throw ValidationError(
                "--idempotency-key must be 1 to \(Self.keyBytes) ASCII characters without spaces")
        }
    }

    func key(for step: String?) -> String? {
        guard let idempotencyKey, let step else { return idempotencyKey }
        // 64-bit FNV-1a. The result must not change between runs or releases.
        var hash: UInt64 = 0xcbf2_9ce4_8422_2325
        for byte in step.utf8 { hash = (hash ^ UInt64(byte)) &* 0x100_0000_01b3 }
        return "\(idempotencyKey)/\(String(hash, radix: 16))"
    }

    private static func newKey() -> String {
        var generator = SystemRandomNumberGenerator()
        return "glustercli-\(JobID(using: &generator))"
    }
}

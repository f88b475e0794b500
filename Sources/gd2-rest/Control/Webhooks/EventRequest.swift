import Crypto
import FoundationEssentials
import GlusterModel
import JWTKit
import NIOCore
import RESTAPI
import StoreAPI

/// Builds the request that delivers an event: GD2's body and token, plus a signature
/// (https://github.com/standard-webhooks/standard-webhooks/blob/main/spec/standard-webhooks.md).
enum EventRequest {
    /// GD2's claims. They do not cover the body.
    private struct Claims: JWTPayload {
        var iat: IssuedAtClaim
        var exp: ExpirationClaim
        var sub: SubjectClaim

        func verify(using _: some JWTAlgorithm) async throws { try exp.verifyNotExpired() }
    }

    private static let tokenLife: TimeInterval = 10
    /// The prefix of secrets in the Standard Webhooks format. The rest is base64.
    private static let keyPrefix = "whsec_"

    static func post(
        _ event: EventInfo, to hook: StoredWebhook, at time: Date
    ) async throws -> WebhookPost {
        let body = String(buffer: try ByteBuffer(json: event))
        let seconds = Int64(time.timeIntervalSince1970)
        var headers = [
            "content-type": "application/json", "user-agent": "gd2",
            "webhook-id": event.id, "webhook-timestamp": "\(seconds)",
        ]
        if let secret = hook.secret {
            headers["webhook-signature"] = signature(event.id, seconds, body, secret: secret)
            let keys = JWTKeyCollection()
            // JWTKit rejects short keys. HMAC pads them with zeros anyway (RFC 2104, section 2).
            let missing = max(0, SHA256.byteCount - secret.utf8.count)
            let key = Data(secret.utf8) + Data(count: missing)
            await keys.add(hmac: HMACKey(from: key), digestAlgorithm: .sha256)
            let token = try await keys.sign(
                Claims(
                    iat: IssuedAtClaim(value: time),
                    exp: ExpirationClaim(value: time.addingTimeInterval(tokenLife)),
                    sub: SubjectClaim(value: event.name)))
            headers["authorization"] = "bearer \(token)"
        } else if let token = hook.token {
            headers["authorization"] = "bearer \(token)"
        }
        return WebhookPost(url: hook.url, headers: headers, body: body)
    }

    static func signature(
        _ id: String, _ seconds: Int64, _ body: String, secret: String
    ) -> String {
        let code = HMAC<SHA256>.authenticationCode(
            for: Data("\(id).\(seconds).\(body)".utf8),
            using: SymmetricKey(data: key(secret) ?? Data(secret.utf8)))
        return "v1," + Data(code).base64EncodedString()
    }

    /// Returns nil if the secret has the prefix but is not base64. Like the specification's
    /// libraries, this accepts missing padding.
    static func key(_ secret: String) -> Data? {
        guard secret.hasPrefix(keyPrefix) else { return Data(secret.utf8) }
        let text = secret.dropFirst(keyPrefix.count)
        return Data(base64Encoded: text + String(repeating: "=", count: -text.utf8.count & 3))
    }
}

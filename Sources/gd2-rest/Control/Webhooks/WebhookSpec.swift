import Crypto
import Formats
import FoundationEssentials
import GD2Error
import RESTAPI
import StoreAPI

/// A validated webhook request.
struct WebhookSpec {
    /// The webhook's ID in the store. It ignores the case of the URL's scheme and host.
    let id: String
    let hook: StoredWebhook

    init(_ request: WebhookReq) throws(GD2Error) {
        let url = request.url.trimmed
        for (name, value) in [
            ("URL", url), ("token", request.token ?? ""), ("secret", request.secret ?? ""),
        ] where value.utf8.count > Limits.webhookFieldBytes {
            throw GD2Error(
                .invalid,
                "the webhook \(name) is too long: the limit is \(Limits.webhookFieldBytes) bytes")
        }
        guard let parts = URL(string: url), let scheme = parts.scheme?.lowercased(),
            ["http", "https"].contains(scheme), let host = parts.host(), !host.isEmpty
        else {
            throw GD2Error(
                .invalid,
                "invalid webhook URL \"\(url)\": expected a URL such as https://HOST:PORT/PATH")
        }
        guard parts.user() == nil, parts.password() == nil else {
            throw GD2Error(
                .invalid,
                "a webhook URL must not contain a user name or password; use a bearer token "
                    + "instead")
        }
        let token = request.token?.trimmed ?? ""
        guard token.utf8.allSatisfy({ (0x21...0x7e).contains($0) }) else {
            throw GD2Error(
                .invalid,
                "invalid webhook token: expected printable ASCII characters without spaces")
        }
        // Only the path and the query are case-sensitive.
        let path = url.dropFirst(scheme.count + "://".count).drop { !"/?#".contains($0) }
        let known = url.dropLast(path.count).lowercased() + (path.isEmpty ? "/" : path)
        id = String(SHA256.hash(data: Data(known.utf8)).hexadecimal.prefix(32))
        let secret = request.secret ?? ""
        guard EventRequest.key(secret) != nil else {
            throw GD2Error(
                .invalid, "invalid webhook secret: expected base64 after the whsec_ prefix")
        }
        hook = StoredWebhook(
            url: url, token: token.isEmpty ? nil : token, secret: secret.isEmpty ? nil : secret)
    }
}

extension String {
    fileprivate var trimmed: String {
        let end = reversed().drop { $0.isWhitespace }
        return String(String(end.reversed()).drop { $0.isWhitespace })
    }
}

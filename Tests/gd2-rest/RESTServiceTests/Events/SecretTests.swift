import FoundationEssentials
import GD2Error
import RESTAPI
import Testing

@testable import RESTControl

@Suite struct SecretTests {
    @Test(arguments: [
        (
            "https://hooks.example/T0/B0/abc?x=1 is not a webhook",
            "https://hooks.example/(hidden) is not a webhook"
        ),
        ("\"ftp://ann:pw@h:21/x\" is not a URL", "\"ftp://h:21/(hidden)\" is not a URL"),
        (
            "/v1/users/a_b/tokens/gd2_a_b_0123456789abcdef0123?dry-run",
            "/v1/users/a_b/tokens/gd2_a_b_(hidden)?dry-run"
        ),
        (
            "brick h1:/gd2_bricks/0123456789abcdef is offline",
            "brick h1:/gd2_bricks/0123456789abcdef is offline"
        ),
        ("/tokens/gd2-1-\(String(repeating: "aZ_-9", count: 20))?a", "/tokens/gd2-1-(hidden)?a"),
        ("/v1/volumes/gd2-1-data", "/v1/volumes/gd2-1-data"),
    ])
    func secretsAreHidden(text: String, shown: String) { #expect(text.withoutSecrets == shown) }

    @Test func paddingOfASigningSecretIsOptional() {
        #expect(EventRequest.key("whsec_YWJjZA") == Data("abcd".utf8))
        #expect(EventRequest.key("whsec_YWJjZA==") == Data("abcd".utf8))
        #expect(EventRequest.key("plain") == Data("plain".utf8))
        #expect(throws: GD2Error.self) {
            try WebhookSpec(WebhookReq(url: "http://h/x", secret: "whsec_not base64!"))
        }
    }
}

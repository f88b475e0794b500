import FoundationEssentials
import GD2Error
import RESTAPI
import Testing

@testable import RESTControl

@Suite struct SecretTests {
    @Test func paddingOfASigningSecretIsOptional() {
        #expect(EventRequest.key("whsec_YWJjZA") == Data("abcd".utf8))
        #expect(EventRequest.key("whsec_YWJjZA==") == Data("abcd".utf8))
        #expect(EventRequest.key("plain") == Data("plain".utf8))
        #expect(throws: GD2Error.self) {
            try WebhookSpec(WebhookReq(url: "http://h/x", secret: "whsec_not base64!"))
        }
    }
}

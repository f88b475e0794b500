import Testing

@testable import RESTControl

/// Validation of the addresses in a node's record.
@Suite struct PeerAddressTests {
    @Test(arguments: [
        "h1", "h1.example.org", "h1:24008", "10.0.0.1", "10.0.0.1:1", "fe80::1", "[fe80::1]",
        "[fe80::1]:65535",
    ])
    func acceptsAValidAddress(text: String) { #expect(PeerAddress.isPlausible(text)) }

    @Test(arguments: [
        "", "-h", "h 1", "h/1", "h:", "h:0", "h:+1", "h:65536", "[fe80::1", "[fe80::1]1",
        "[fe80::1]:+1", "h\u{301}", "`h1`", "h1;h2", "10.0.0.256", "10.0.3", "10.0.0.3:1:2",
    ])
    func rejectsAnInvalidAddress(text: String) { #expect(!PeerAddress.isPlausible(text)) }
}

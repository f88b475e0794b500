import Testing

@testable import StoreService

@Suite struct HostPortTests {
    @Test(arguments: [
        ("h1", "h1:24008"), ("h1:1", "h1:1"), ("fe80::1", "[fe80::1]:24008"),
        ("[fe80::1]", "[fe80::1]:24008"), ("[fe80::1]:65535", "[fe80::1]:65535"),
    ])
    func parsesHostAndPort(text: String, written: String) {
        #expect(HostPort(text, defaultPort: 24_008)?.description == written)
    }

    @Test(arguments: ["", ":1", "h:", "h:0", "h:+1", "h:65536", "[fe80::1]1", "[fe80::1]:-1"])
    func rejectsMalformedHostAndPort(text: String) {
        #expect(HostPort(text, defaultPort: 24_008) == nil)
    }

    @Test(arguments: ["10.0.0.3/24", "10.0.0.300", "[10.0.0.3:24007]:24008", "10.0.0.3:1:2", "`h`"])
    func invalidHostIsRejected(text: String) {
        #expect(HostPort(text, defaultPort: 24_008) == nil)
    }

    @Test(arguments: [("10.0.0.3:24007", 24_008), ("10.0.3", 24_008), ("10.0.0.3", 70_000)])
    func invalidTargetThrows(host: String, port: Int) {
        #expect(throws: (any Error).self) { _ = try HostPort(host: host, port: port).target }
    }
}

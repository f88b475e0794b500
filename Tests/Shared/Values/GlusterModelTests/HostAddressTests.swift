import Glibc
import GlusterModel
import Seeded
import Testing

@Suite struct HostAddressTests {
    @Test(arguments: [
        (" 10.0.0.3\t", "10.0.0.3"), ("[FD00::3]", "FD00::3"),
        ("H3.Example.NET.", "H3.Example.NET"),
        ("my_node-3\r\n", "my_node-3"), ("3com.1", "3com.1"), ("::", "::"),
        ("::ffff:10.0.0.3", "::ffff:10.0.0.3"),
    ])
    func harmlessFormsAreCleaned(typed: String, clean: String) {
        #expect(HostAddress(typed: typed)?.description == clean)
    }

    @Test(arguments: [
        "", ".", "10.0.0.3:24007", "10.0.0.3/24", "[fd00::3]:24007", "fd00::3/64", "fe80::3%eth0",
        "10.0.3", "10.0.0.256", "10.0.0.03", "h3:24007", "h3..net", "h3..", "-h3", "`h3`", "h 3",
        "h1,h2", "https://h3", "h\u{e9}", "h\u{0}3", String(repeating: "h", count: 254),
    ])
    func invalidFormsAreRejected(typed: String) { #expect(HostAddress(typed: typed) == nil) }

    @Test(arguments: [
        "https://10.0.0.3/24:2380", "https://[10.0.0.3:24007]:2380", "https://fd00::3:2380",
        "https://[h3]:2380", "https://h3", "https://h3:0", "https://h3:2380/", "h3:2380",
    ])
    func invalidMemberURLsAreRejected(url: String) { #expect(PeerPort(memberURL: url) == nil) }

    /// NIO parses addresses with inet_pton, and gRPC traps where that fails.
    @Test(arguments: [1, 2, 3] as [UInt64])
    func agreesWithInetPton(seed: UInt64) {
        var random = SplitMix(seed: seed)
        let pieces = ["0", "1", "01", "255", "256", "fFfF", "12345", "g", "1.2.3.4", "", "", "/8"]
        var accepted = 0
        for _ in 0..<5_000 {
            let choices = Bool.random(using: &random) ? pieces : ["1", "20", "255", "0", ""]
            let text = (0..<Int.random(in: 1...9, using: &random))
                .compactMap { _ in choices.randomElement(using: &random) }
                .joined(separator: Bool.random(using: &random) ? ":" : ".")
            var buffer = in6_addr()
            let host = HostAddress(text)
            let isIPv4 = inet_pton(AF_INET, text, &buffer) == 1
            let isIPv6 = inet_pton(AF_INET6, text, &buffer) == 1
            #expect((host?.kind == .ipv4) == isIPv4, "\(text)")
            #expect((host?.kind == .ipv6) == isIPv6, "\(text)")
            guard host != nil else { continue }
            let place = PeerPort(host: text, port: 2_380)
            #expect(PeerPort(memberURL: "https://\(place)") == place)
            #expect(PeerPort("\(text):2380") == place)
            if isIPv4 || isIPv6 { accepted += 1 }
        }
        #expect(accepted > 200)
    }
}

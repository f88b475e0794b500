import Testing

@testable import Volgen

/// Bricks get only addresses and wildcards, which they match correctly, and never a subnet.
@Suite struct ClientAddressesTests {
    @Test(arguments: [
        ("*", "*"), ("10.0.0.1,h2", "10.0.0.1,h2"), ("10.9.0.2/32", "10.9.0.2"),
        ("10.9.0.3/31", "10.9.0.2,10.9.0.3"), ("10.9.5.0/24", "10.9.5.*"),
        ("10.9.5.0/22", "10.9.4.*,10.9.5.*,10.9.6.*,10.9.7.*"), ("10.9.0.0/16", "10.9.*"),
        ("10.0.0.0/8,h2", "10.*,h2"), ("10.*/8", "10.*"),
        ("/a(10.9.0.0/23|h2),/b(h3)", "/a(10.9.0.*|10.9.1.*|h2),/b(h3)"),
    ])
    func subnetsAreExpanded(requested: String, written: String) {
        #expect(ClientAddresses.withoutNetworks(requested) == written)
    }

    @Test func aOneBitPrefixExpandsTo128Wildcards() {
        let half = ClientAddresses.withoutNetworks("200.0.0.0/1").split(separator: ",")
        #expect(half.count == 128 && half.first == "128.*" && half.last == "255.*")
    }

    @Test(arguments: [
        ("*", "10.9.0.*,10.20.*"), ("10.9.0.7,10.8.0.7", "10.9.0.7"),
        ("10.*", "10.9.0.*,10.20.*"), ("10.20.1.0/24", "10.20.1.*"), ("10.8.0.7", "127.0.0.1"),
        ("h2,10.8.0.7", "h2"), ("/a(10.9.0.7|10.8.0.7),/b(10.8.*)", "/a(10.9.0.7)"),
    ])
    func keepsOnlyAddressesWithinTheRanges(requested: String, written: String) {
        let ranges = ["10.9.0.0/24", "fd00::/64", "10.20.0.0/16"]
        #expect(ClientAddresses.limited(requested, to: ranges) == written)
    }

    @Test(arguments: [
        ("*", "*"), ("h2", "h2,10.9.0.0/24"), ("/a(h2)", "/a(h2),/(10.9.0.0/24)"),
        ("/(h2),/a(h3)", "/(10.9.0.0/24|h2),/a(h3)"),
    ])
    func serversAreAddedForTheWholeVolume(requested: String, written: String) {
        #expect(ClientAddresses.adding(["10.9.0.0/24", "fd00::/64"], requested) == written)
    }

    @Test(arguments: ["gv0", "/gv0", "gv0.tcp", "/gv0.tcp"])
    func volumeIsFoundWithItsTransport(requested: String) {
        #expect(VolfileID(requested) == .client(volume: "gv0"))
    }
}

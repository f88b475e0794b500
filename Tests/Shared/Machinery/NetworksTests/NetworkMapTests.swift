import GlusterModel
import Networks
import Testing

@Suite struct NetworkMapTests {
    private let map: NetworkMap

    init() throws {
        map = NetworkMap([
            Network(name: "back", subnets: [try Subnet("10.0.1.0/24"), try Subnet("fd00:1::/64")]),
            Network(
                name: "office", subnets: [try Subnet("10.0.0.0/16")],
                clients: [try Subnet("172.16.0.0/12")]),
        ])
    }

    @Test(
        arguments: [
            ("127.0.0.1", "127.0.0.1", "back"), ("10.0.7.1", "10.0.7.1", "back"),
            ("10.0.1.9", "10.0.1.1", "back"), ("10.0.9.9", "10.0.7.1", "office"),
            // A client behind a router is matched by the configured client subnets, or else by the
            // address that it connected to.
            ("172.20.1.1", "10.0.1.1", "office"), ("192.0.2.1", "10.0.7.1", "office"),
            ("192.0.2.1", "192.0.2.2", nil),
        ] as [(String, String, String?)])
    func mapsClientsToTheirNetworks(remote: String, own: String, name: String?) throws {
        let (remote, own) = (try #require(IPAddress(remote)), try #require(IPAddress(own)))
        #expect(map.network(ofClientAt: remote, reaching: own)?.name == name)
    }

    @Test func plaintextSubnetsApplyOnlyIfANetworkRequiresTLS() throws {
        #expect(map.plaintextSubnets == nil && !map.hasTLS)
        var networks = map.networks
        networks[1].tls = .optional
        #expect(NetworkMap(networks).plaintextSubnets == nil && NetworkMap(networks).hasTLS)
        networks[1].tls = .required
        #expect(NetworkMap(networks).plaintextSubnets == networks[0].subnets)
        networks[0].tls = .required
        #expect(NetworkMap(networks).plaintextSubnets == [])
    }

    @Test func addressesThatDisappearedAreListedLast() {
        let before = ["10.0.1.1", "10.0.7.1"]
        #expect(Peer.interfaces(now: before, before: before) == before)
        #expect(Peer.interfaces(now: ["10.0.7.1"], before: before) == ["10.0.7.1", "10.0.1.1"])
        let moved = Peer.interfaces(now: ["10.0.1.9", "10.0.7.1"], before: before)
        #expect(moved == ["10.0.1.9", "10.0.7.1", "10.0.1.1"])
        let many = (0..<256).map { "10.1.0.\($0)" }
        #expect(Peer.interfaces(now: ["10.0.1.9"], before: many).count == 64)
    }

    @Test func nodeAddressesComeFromTheirInterfaces() throws {
        var peer = Peer(
            id: PeerID(high: 1, low: 1), name: "h1", addresses: ["h1.example.net", "10.0.1.5"],
            clientAddresses: [])
        peer.hasSetAddresses = true
        peer.interfaces = ["10.0.7.1", "10.0.1.1", "fd00:1::5", "192.0.2.1"]
        let (back, office) = (try #require(map["back"]), try #require(map["office"]))
        // Configured addresses take precedence.
        #expect(map.anyAddress(of: peer, in: back)?.description == "10.0.1.5")
        #expect(map.address(of: peer, in: back, isIPv6: true)?.description == "fd00:1::5")
        #expect(map.address(of: peer, in: office)?.description == "10.0.7.1")
        #expect(map.address(of: peer, in: office, isIPv6: true) == nil)
        // Current addresses take precedence over the addresses at startup.
        peer.hasSetAddresses = false
        #expect(map.anyAddress(of: peer, in: back)?.description == "10.0.1.1")
        peer.addresses = ["h1.example.net"]
        peer.interfaces = ["fd00:1::5"]
        #expect(map.anyAddress(of: peer, in: back)?.description == "fd00:1::5")
        #expect(map.anyAddress(of: peer, in: office) == nil)
    }
}

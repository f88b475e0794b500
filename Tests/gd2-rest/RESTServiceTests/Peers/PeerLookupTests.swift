import GlusterModel
import HTTPTypes
import NIOCore
import RESTAPI
import StoreAPI
import StoreMirror
import Testing

@testable import RESTControl

@Suite struct PeerLookupTests {
    /// Two nodes. The first is the local node.
    private static let state: ClusterState = {
        var state = ClusterState()
        let peers = [
            Peer(
                id: PeerID(high: 0, low: 1), name: "alpha", addresses: ["h1", "10.0.0.1"],
                clientAddresses: ["h1:24007", "front1:24007"]),
            Peer(
                id: PeerID(high: 0, low: 0xab), name: "beta.example.org",
                addresses: ["h2.example.org", "fd00::2"],
                // One of its client addresses, h1, is the first node's address.
                clientAddresses: ["[fd00::2]:24007", "h1:24007", "192.0.2.2:24007"]),
        ]
        for peer in peers { state.peers[peer.id] = peer }
        state.identity = StoreIdentity(
            cluster: ClusterID(high: 1, low: 1), peer: peers[0].id, epoch: Epoch(1))
        return state
    }()

    @Test(arguments: [
        ("00000000-0000-0000-0000-0000000000ab", "beta.example.org"),
        ("00000000-0000-0000-0000-0000000000AB", "beta.example.org"),
        ("alpha", "alpha"), ("Alpha", "alpha"), ("alpha:24008", "alpha"), ("alpha.", "alpha"),
        ("beta.example.org.", "beta.example.org"), ("h1", "alpha"), ("H1:24007", "alpha"),
        ("10.0.0.1", "alpha"), ("10.0.0.1:24007", "alpha"), ("front1", "alpha"),
        ("front1:24007", "alpha"), ("H2.Example.ORG", "beta.example.org"),
        ("192.0.2.2", "beta.example.org"), ("fd00::2", "beta.example.org"),
        ("FD00::2", "beta.example.org"), ("[fd00::2]", "beta.example.org"),
        ("[fd00::2]:24007", "beta.example.org"), ("localhost", "alpha"), ("LocalHost", "alpha"),
        ("127.0.0.1", "alpha"), ("::1", "alpha"),
    ])
    func peerIsFound(text: String, name: String) {
        #expect(Self.state.peer(named: text)?.name == name)
    }

    @Test(arguments: [
        "", ".", "h", "h3", "beta", "10.0.0.11", "alph", "alpha..", "24007",
        "00000000-0000-0000-0000-000000000002",
    ])
    func unknownNameMatchesNoPeer(text: String) { #expect(Self.state.peer(named: text) == nil) }

    @Test func anIPv6AddressIsDetectedWithoutANameServer() async {
        let names = PeerNames { _ in nil }
        #expect(await names.withoutIPv4(["10.0.0.1", "fd00::1"]) == ["fd00::1"])
    }

    @Test func anIPv6ClientAddressIsShownInBrackets() async throws {
        try await RESTFixture.with { rest in
            try await rest.addPeer("fd00::7")
            let peers = try await rest.send(.get, "/v1/peers").value([PeerInfo].self)
            #expect(peers.contains { $0.clientAddresses == ["[fd00::7]:24007"] })
        }
    }
}

@Suite struct PeerNamesTests {
    /// `storage2` is an alias of h2, `h4` does not resolve, and `h2.example.com` is a different
    /// host.
    private static let hosts: [String: HostLookup] = [
        "h2": HostLookup(addresses: ["10.0.0.2"]),
        "h2.example.net": HostLookup(addresses: ["10.0.0.2"]),
        "storage2": HostLookup(addresses: ["192.0.2.2"]),
        "192.0.2.2": HostLookup(addresses: ["192.0.2.2"], name: "H2"),
        "h2.example.com": HostLookup(addresses: ["10.9.9.9"]),
        "h3": HostLookup(addresses: ["10.0.0.3"]),
        "h3.example.net": HostLookup(addresses: ["10.0.0.3"]),
        "three": HostLookup(addresses: ["10.0.0.3"]),
    ]

    private static let state: ClusterState = {
        var state = ClusterState()
        let addresses = [["h2"], ["h3.example.net", "10.0.0.3"], ["h4.example.net"], ["H4.lan"]]
        for (index, addresses) in addresses.enumerated() {
            let id = PeerID(high: 0, low: UInt64(index + 2))
            state.peers[id] = Peer(
                id: id, name: addresses[0], addresses: addresses, clientAddresses: [])
        }
        return state
    }()

    @Test(arguments: [
        ("h2.example.net", "h2"), ("H2.lan", "h2"), ("storage2", "h2"), ("192.0.2.2", "h2"),
        ("h3", "h3.example.net"), ("three", "h3.example.net"), ("h4.lan", "H4.lan"),
        // A different host, an ambiguous name, and unknown names.
        ("h2.example.com", nil), ("h4", nil), ("h5", nil), ("10.0.0.9", nil), ("", nil),
    ])
    func findsAPeerThroughTheResolver(text: String, name: String?) async {
        let names = PeerNames { Self.hosts[$0] ?? HostLookup() }
        let peer = try? await names.peer(text, in: Self.state)
        #expect(peer?.name == name)
    }

    @Test func doesNotGuessWhenTheResolverTimesOut() async {
        let names = PeerNames { _ in nil }
        #expect(await names.ids(of: ["h2.example.net", "storage2"], Self.state).isEmpty)
        #expect(await names.withoutIPv4(["h1", "h2"]).isEmpty)
    }

    @Test func resolvesAliasesInRequestsToPeerIDs() async throws {
        let names = PeerNames { Self.hosts[$0] ?? HostLookup() }
        let brick = BrickReq(peerid: "h2.example.net", path: "/b")
        var create = VolCreateReq(
            name: "gv0", subvols: [SubvolReq(type: "distribute", bricks: [brick])])
        create.thinArbiter = "H2.lan:/ta"
        create = await create.named(by: names, Self.state)
        let id = "\(PeerID(high: 0, low: 2))"
        #expect(create.subvols?.first?.bricks.map(\.peerid) == [id])
        #expect(create.thinArbiter == "\(id):/ta")
        var replace = ReplaceBrickReq(
            oldPeer: "storage2", oldPath: "/b", newPeer: "h3", newPath: "/c")
        replace.fence = ["h2", "H2.lan"]
        replace = await replace.named(by: names, Self.state)
        #expect(replace.oldPeer == id)
        #expect(replace.newPeer == "\(PeerID(high: 0, low: 3))")
        #expect(replace.fence == ["h2", id])
    }

    @Test(arguments: [
        (["10.0.0.1"], false), (["fd00::1"], true), (["10.0.0.1", "fd00::1"], false),
        (["::1", "10.0.0.1"], false), (["127.0.1.1", "fd00::1"], true), (["::1"], false),
        ([], false),
    ])
    func detectsHostsWithoutIPv4(addresses: [String], isIPv6: Bool) async {
        let names = PeerNames { host in
            HostLookup(addresses: host == "h2" ? Set(addresses) : ["10.0.0.9"])
        }
        #expect(await names.withoutIPv4(["h1", "h2"]) == (isIPv6 ? ["h2"] : []))
    }

    @Test func queriesTheSystemResolver() async {
        let found = await HostLookup.system("127.0.0.1", limit: .hours(24))
        #expect(found?.addresses == ["127.0.0.1"])
        #expect(await HostLookup.system("no such host", limit: .hours(24)) == HostLookup())
    }
}

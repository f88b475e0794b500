import GlusterModel
import Networks
import RESTAPI
import StoreAPI
import StoreMirror
import Testing

@testable import BrickService

@Suite struct FirewallTests {
    /// Interfaces are in the zone of the same name.
    private final class FakeFirewall: HostFirewall {
        var ports: Set<FirewallChange.Opening> = []
        var changes = 0
        var bound: [String: [String]] = [:]

        func sources() -> [String: [String]] { bound }
        func entries(ofIPSet name: String) -> [String] { name == "servers" ? ["10.9.0.2"] : [] }
        func zone(of interface: String) -> String { interface }
        func isOpen(_ port: Int, in zone: String) -> Bool {
            ports.contains(.init(zone: zone, port: port))
        }
        func open(_ port: Int, in zone: String) -> Bool {
            changes += 1
            return ports.insert(.init(zone: zone, port: port)).inserted
        }
        func close(_ port: Int, in zone: String) -> Bool {
            changes += 1
            return ports.remove(.init(zone: zone, port: port)) != nil
        }
    }

    private typealias Opening = FirewallChange.Opening

    private func place(_ port: Int, _ interfaces: String...) -> FirewallChange.Place {
        FirewallChange.Place(port: port, interfaces: interfaces)
    }

    @Test func opensPortsOnceClosesUnusedOnesAndReopensAfterAReload() throws {
        let firewall = FakeFirewall()
        let own = Opening(zone: "eth0", port: 24_007)
        firewall.ports = [own]
        var places = [place(24_007, "eth0", "eth1"), place(49_152, "eth1")]
        var done = try FirewallChange(places: places, opened: [], last: nil).execute(on: firewall)
        #expect(done.opened.count == 2 && !done.opened.contains(own), "one was open already")
        #expect(firewall.ports.count == 3)

        firewall.changes = 0
        done = try FirewallChange(places: places, opened: done.opened, last: done.wanted)
            .execute(on: firewall)
        #expect(firewall.changes == 0, "nothing is done while nothing changes")

        places = [place(49_153, "eth1")]
        done = try FirewallChange(places: places, opened: done.opened, last: done.wanted)
            .execute(on: firewall)
        #expect(firewall.ports == [own, Opening(zone: "eth1", port: 49_153)])

        firewall.ports = [own]
        done = try FirewallChange(places: places, opened: done.opened, last: done.wanted)
            .execute(on: firewall)
        #expect(firewall.ports == [own, Opening(zone: "eth1", port: 49_153)])
        #expect(done.opened.count == 1)
    }

    @Test func noPortIsClosedWhileSomeAreUnknown() throws {
        let firewall = FakeFirewall()
        let (nfs, brick) = (Opening(zone: "eth0", port: 2_049), Opening(zone: "eth0", port: 49_152))
        firewall.ports = [nfs]
        let done = try FirewallChange(
            places: [place(49_152, "eth0")], opened: [nfs], last: [nfs], isComplete: false
        ).execute(on: firewall)
        #expect(firewall.ports == [nfs, brick] && done.opened == [nfs, brick])
    }

    @Test func portsAreLimitedToTheNetworksThatNeedThem() throws {
        var state = ClusterState()
        let id = PeerID(high: 0, low: 1)
        state.identity = StoreIdentity(
            cluster: ClusterID(high: 0, low: 1), peer: id, epoch: Epoch(1))
        var peer = Peer(id: id, name: "h1", addresses: ["10.0.1.1"], clientAddresses: ["h1:24017"])
        peer.interfaces = ["10.0.1.1", "10.0.2.1", "10.0.3.1", "192.0.2.1"]
        state.peers[id] = peer
        let brick = BrickPort(path: "/b", port: 49_152, tlsPort: 49_153)
        let all = try #require(NeededPorts(state)).list(bricks: [brick])
        #expect(all.map(\.port) == [24_017, 24_008, 2_380, 49_152, 49_153])
        #expect(all.allSatisfy { $0.networks.isEmpty && $0.from.isEmpty })

        var damaged = state
        damaged.unreadable = [try #require(state.identity).keys.networks]
        #expect(NeededPorts(damaged) == nil)

        state.networks = NetworkMap([
            Network(name: "back", subnets: [try Subnet("10.0.1.0/24")]),
            Network(
                name: "office", subnets: [try Subnet("10.0.2.0/24")],
                clients: [try Subnet("172.16.0.0/12")], tls: .required),
            Network(name: "guests", subnets: [try Subnet("10.0.3.0/24")], tls: .optional),
        ])
        let needed = try #require(NeededPorts(state))
        let ports = needed.list(bricks: [brick])
        #expect(
            ports.map(\.networks) == [
                ["back", "office", "guests"], ["back"], ["back"], ["back", "guests"],
                ["office", "guests"],
            ])
        #expect(ports[4].from == ["10.0.2.0/24", "172.16.0.0/12", "10.0.3.0/24"])
        #expect(
            needed.addresses(in: ["back", "guests"]).map(\.description) == ["10.0.1.1", "10.0.3.1"])
        #expect(needed.addresses(in: []).count == 4)
    }

    @Test(
        arguments: [
            (["10.9.0.0/24"], ["eth0", "host", "set", "wide"]), (["fd00::/64"], ["eth0", "other"]),
            ([], ["eth0", "set", "wide"]),
        ] as [([String], [String])])
    func zonesWithOverlappingSourcesAreOpened(subnets: [String], zones: [String]) throws {
        let firewall = FakeFirewall()
        firewall.bound = [
            "wide": ["10.0.0.0/255.0.0.0"], "host": ["10.9.0.7"], "set": ["ipset:servers"],
            "other": ["192.0.2.0/24", "00:11:22:33:44:55", "fd00::1"], "drop": ["10.9.0.66"],
        ]
        let place = FirewallChange.Place(port: 24_008, interfaces: ["eth0"], subnets: subnets)
        _ = try FirewallChange(places: [place], opened: [], last: nil, nodes: ["h2", "10.9.0.2"])
            .execute(on: firewall)
        #expect(firewall.ports.map(\.zone).sorted() == zones)
    }
}

import GlusterModel
import Networks
import RESTAPI
import Testing

@testable import RESTControl

@Suite struct HostChecksTests {
    private static func peer(_ number: UInt64, _ interfaces: String...) -> Peer {
        var peer = Peer(
            id: PeerID(high: 1, low: number), name: "h\(number)", addresses: ["h\(number).local"],
            clientAddresses: [])
        peer.interfaces = interfaces
        return peer
    }

    @Test func aSlowNodeIsReportedUnlessItIsInMaintenance() {
        var nodes = ["h1", "h2", "h3"].map { HealthFacts.Node(name: $0) }
        nodes[2].isInMaintenance = true
        let store = HealthFacts.Store(answers: true, isWritable: true, message: "")
        let facts = HealthFacts(now: 0, localNode: "h1", store: store, nodes: nodes)
        let slow = HostChecks.Found(hasTimedOut: true)
        var gaps = CheckGaps()
        gaps.record(slowNodes: facts.uncheckedNodes(["h1": .init(), "h3": slow]))
        #expect(gaps.finding(among: []) == nil)
        gaps.record(slowNodes: facts.uncheckedNodes(["h1": .init(), "h2": slow, "h3": slow]))
        #expect(gaps.finding(among: [])?.why.contains("files of h2: ") == true)
    }

    @Test func probesAPortOnlyInSharedNetworksThatNeedIt() throws {
        let map = NetworkMap([
            Network(name: "back", subnets: [try Subnet("10.0.0.0/24")]),
            Network(name: "office", subnets: [try Subnet("10.1.0.0/24")]),
            Network(name: "guests", subnets: [try Subnet("10.2.0.0/24")]),
        ])
        let tried = HostChecks.targets(
            [
                FirewallPort(port: 24_008, use: "gd2-store", networks: ["back"]),
                FirewallPort(
                    port: 49_152, use: "brick /b", networks: ["back", "office", "guests"]),
                FirewallPort(port: 2_380, use: "etcd"),
            ], of: Self.peer(1, "10.0.0.1", "10.1.0.1", "10.2.0.1"),
            from: Self.peer(2, "10.0.0.2", "10.1.0.2"), in: map)
        #expect(
            tried.map(\.port.description) == [
                "10.0.0.1:24008", "10.0.0.1:49152", "10.1.0.1:49152", "h1.local:2380",
            ])
        #expect(tried.map(\.use) == ["gd2-store", "brick /b", "brick /b", "etcd"])
    }
}
